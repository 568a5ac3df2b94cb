/// Before concurrent versions are joined, their amounts are put into a form in which they compare.
extension Fields {
    package static func withComparableAmounts(_ given: [Fields]) -> [Fields] {
        guard given.count <= versionsMax else { return given }
        let versions = withSameShare(given)
        return versions.map { $0.inUnit(countingAllOf: versions) }
    }

    /// 1 lb cannot hold the 8 oz that somebody has ticked or taken meanwhile, so it becomes 16 oz.
    private func inUnit(countingAllOf versions: [Fields]) -> Fields {
        for other in versions {
            guard case .coarser(let divisor) = conversion(from: other) else { continue }
            let factor = Int64(clamping: divisor)
            let isOutgrown =
                other.isTicked && other.tickedTarget < Counter.converted(quantity.base, by: factor)
            let hasRest =
                isOutgrown && other.tickedTarget % factor != 0 || other.quantity.acquired > 0
            // Another replica has converted this amount already, and has edited it since.
            let isConverted = other.register(.unit)?.stamp == register(.unit)?.stamp
            guard hasRest || isConverted else { continue }
            var fine = self
            fine.convert(to: other.unit, by: factor)
            return fine
        }
        return self
    }

    /// Makes no stamp newer. `factor` of the new unit make one of the old.
    mutating func convert(to new: Value, by factor: Int64) {
        restate(.formerUnit, as: unit)
        restate(.scale, as: .int(factor))
        restate(.unit, as: new)
        guard factor > 1, var count = counter(.quantity)?.scaled(by: factor) else { return }
        count.base = Counter.converted(count.base, by: factor)
        overwrite(.quantity, with: count)
        if let seen = self[.tickedTarget]?.integer {
            replace(.tickedTarget, by: .int(Counter.converted(seen, by: factor)))
        }
    }
}
