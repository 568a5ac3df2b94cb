// The partitions around a circle, with a band for each of their copies. Those that have the same
// shards stand together.
import type { RingPicture } from "./types";

const outer = 186, band = 30, gap = 4;

/** Any hue but red, which is for what is down. */
export function colourOf(shard: string, shards: string[]): string {
    const hue = 80 + 250 * shards.indexOf(shard) / Math.max(1, shards.length - 1);
    return `light-dark(oklch(62% .12 ${hue}), oklch(72% .12 ${hue}))`;
}

function point(turn: number, radius: number): [number, number] {
    return [Math.sin(turn * 2 * Math.PI) * radius, -Math.cos(turn * 2 * Math.PI) * radius];
}

export function Wheel({ picture: { homes, moves, status }, shards, chosen, isDown }: {
    picture: RingPicture; shards: string[]; chosen?: string; isDown: (shard: string) => boolean;
}) {
    const step = 1 / homes.length;
    const order = [...homes.keys()].sort((one, other) => homes[one].join(" ").localeCompare(homes[other].join(" ")));
    return (
        <svg className="wheel" viewBox="-200 -200 400 400" role="img" aria-label={`${homes.length} partitions on ${shards.length} shards`}>
            {order.map((partition, place) => (
                <g key={partition}>
                    <title>Partition {partition}: {homes[partition].join(", ")}</title>
                    {homes[partition].map((shard, copy) => {
                        const [far, from, to] = [outer - copy * (band + gap), place * step, (place + 0.88) * step];
                        const near = far - band;
                        // What is down is a stub, so that it differs by more than its colour.
                        const end = isDown(shard) ? near + band / 5 : far;
                        return (
                            <polygon key={shard} points={[point(from, near), point(from, end), point(to, end), point(to, near)].join(" ")}
                                style={{ fill: isDown(shard) ? "var(--danger)" : colourOf(shard, shards) }} opacity={chosen && chosen !== shard ? 0.15 : 1} />
                        );
                    })}
                </g>
            ))}
            {moves.map(({ partition, from, to, isUnderWay }) => {
                const [x, y] = point((order.indexOf(partition) + 0.44) * step, outer + 7);
                return (
                    <circle key={`${partition} ${from}`} cx={x} cy={y} r={isUnderWay ? 3 : 1.5} className={isUnderWay ? "moving" : "planned"}>
                        <title>Partition {partition} {isUnderWay ? "moves" : "will move"} from {from} to {to}</title>
                    </circle>
                );
            })}
            <text y={-2} className="figure">{homes.length} partitions</text>
            <text y={20}>{shards.length} shards{status && `, epoch ${status.epoch}`}</text>
        </svg>
    );
}
