import Ring
import ShardStore
import Testing

@Suite("Lists of Postgres servers")
struct ZoneListTests {
    @Test(
        "A comma separates servers only where another URL begins",
        arguments: [
            "postgres://a/db", "postgresql://u:p,w=x?@a:1,b:2/db?host=c,d&options=-cwork_mem%3D8MB",
            "postgres://[::1]:1,[::2]:2/db",
        ])
    func commas(url: String) throws {
        for list in [url, "\(url),", "\(url),\(url)", "one=\(url),two=\(url),three=\(url)"] {
            let zones = try #require(ZoneList(argument: list), "\(list)")
            #expect(zones.zones.map(zones.url) == [url, url, url], "\(list)")
        }
    }

    @Test(
        "What is no list of Postgres URLs is refused",
        arguments: [
            "", ",", "postgres://a,mysql://b", "z=postgres://a,z=postgres://b",
            "postgres://a, postgres://b",
        ])
    func refused(list: String) { #expect(ZoneList(argument: list) == nil) }
}
