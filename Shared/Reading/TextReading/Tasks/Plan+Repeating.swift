internal import ItemRules
package import ListCRDT
package import PlainText

extension Plan {
    /// Reads a repetition as in a task, with or without “every”: “third Friday”, “2 weeks until 3 May”.
    package init?(repeating text: Text, today: CivilDate) {
        let reader = LineReader(.tasks, today: today)
        for line in ["every " + text, text] {
            var draft = ItemDraft(name: "")
            guard let schedule = ScheduleFinder.whole(line.words, reader),
                schedule.apply(to: &draft, reader),
                let due = draft.due, draft.repetition != nil, draft.time == nil
            else { continue }
            self.init(due: due, repetition: draft.repetition)
            return
        }
        return nil
    }
}

extension CivilDate {
    /// Also reads the dates of tasks, such as “9 June”.
    package init?(typed text: String, today: CivilDate) {
        let found = ScheduleScanner.whole(Text(text), today: today) { $0.day() }
        let isDay = found?.partOfDay == nil
        guard let date = CivilDate(near: text, today: today) ?? (isDay ? found?.date : nil) else {
            return nil
        }
        self = date
    }
}
