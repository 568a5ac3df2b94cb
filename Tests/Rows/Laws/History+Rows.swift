/// What holds of any list at any time.
extension History {
    func checkRows(_ sight: Sight) throws(Violation) {
        for (index, row) in sight.enumerated() {
            let (line, sum) = (row.line, total(row.wishes))
            try Law.inDoubtTwoRows.require(
                row.wishes.allSatisfy { $0.line.thing == line.thing }, "a row has two things")
            try Law.nothingIsInvented.require(
                sum.covers(line.amount), "a row asks for more than its wishes")
            try Law.nothingDisappears.require(
                line.amount.covers(sum), "a row asks for less than its wishes")
            try Law.nothingIsInvented.require(
                line.amount.isPlain || line.amount.isMixed
                    || row.wishes.contains { $0.line.taken < 0 }
                    || row.wishes.allSatisfy {
                        $0.line.amount.isPlain || $0.line.taken <= line.taken
                    }, "a row hides what was taken")
            try Law.rowHidesNothing.require(
                line.photo == row.wishes.compactMap { $0.line.photo }.first, "a row hides a photo")
            for wish in row.wishes where wish.line != line { try checkShown(wish, in: row) }
            let isSplit = sight[..<index].contains {
                ($0.line.list, $0.line.thing, $0.line.state) == (line.list, line.thing, line.state)
                    && $0.line.hasDetails(of: line) && $0.line.amount.isPlain == line.amount.isPlain
            }
            try Law.clientsAgree.require(
                !isSplit || !row.kind.addsUp, "wishes that are alike do not add up")
        }
    }

    private func checkShown(_ wish: SeenWish, in row: SeenRow) throws(Violation) {
        let (own, line, law) = (wish.line, row.line, Law.rowHidesNothing)
        try law.require(
            own.note ?? line.note == line.note && own.due ?? line.due == line.due
                && (line.repeats || !own.repeats), "a wish's note or date is not shown")
        let hasTwin = row.wishes.contains { $0.key != wish.key && family($0) == family(wish) }
        if hasTwin || own.amount.isPlain && wishes[number(wish) ?? 0].isCovered { return }
        try law.require(
            own.amount.isPlain == line.amount.isPlain, "a plain wish is hidden by an amount")
        try law.require(own.hasDetails(of: line), "a wish has got another's note or date")
    }
}
