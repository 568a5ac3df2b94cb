import ItemRules
import ListCRDT
import PlainText
import Testing

@Suite("Chores on certain days of the week")
struct WeekdayTests {
    @Test(
        "They are read as people say them",
        arguments: [
            ("dishes every weekday", "dishes MO,TU,WE,TH,FR"),
            ("bins every Monday and Thursday", "bins MO,TH"),
            ("gym every Tuesday, Thursday and Saturday", "gym TU,TH,SA"),
            ("gym every mon, wed & fri", "gym MO,WE,FR"),
            ("feed the cat every Friday to Monday", "feed the cat MO,FR,SA,SU"),
            ("Müll jeden Montag und Donnerstag", "Müll MO,TH"),
            ("Post jeden Werktag", "Post MO,TU,WE,TH,FR"),
            ("lixo todas as segundas e quintas", "lixo MO,TH"),
            ("loiça todos os dias úteis", "loiça MO,TU,WE,TH,FR"),
            ("القمامة كل يوم الاثنين والخميس", "القمامة MO,TH"),
            ("bins every Tuesday", "bins -"), ("bins every Monday and", "bins every Monday and -"),
            ("look at every sun", "look at every sun -"),
            ("a shirt for every weekday", "a shirt for every weekday -"),
        ])
    func typed(line: String, read: String) {
        let draft = ItemDraft(typed: Text(line), today: monday)
        #expect("\(draft.name) \(draft.repetition?.weekdays ?? "-")" == read)
    }

    @Test(
        "So are their neighbours: the name, the rule, and the days from Monday to the first time",
        arguments: [
            ("bins every Tuesday", "bins P1W 1"), ("bins every other Tuesday", "bins P2W 1"),
            ("bins every 3 weeks on Friday", "bins P3W 4"), ("mow every weekend", "mow P1W 5"),
            ("mow every other weekend", "mow P2W 5"), ("mow on weekends", "mow P1W 5"),
            ("bins on Thursdays", "bins P1W 3"),
            ("pills on weekdays", "pills P1W:MO,TU,WE,TH,FR 0"),
            ("gym Tuesdays and Thursdays", "gym P1W:TU,TH 1"),
            ("gym on Tuesdays, Fridays and Sundays", "gym P1W:TU,FR,SU 1"),
            ("gym Mondays, Tuesdays, Fridays and Sundays", "gym P1W:MO,TU,FR,SU 0"),
            ("Müll dienstags", "Müll P1W 1"), ("Müll dienstags und freitags", "Müll P1W:TU,FR 1"),
            ("Papier jeden zweiten Mittwoch", "Papier P2W 2"),
            ("Papier alle 4 Wochen am Mittwoch", "Papier P4W 2"),
            ("gießen jeden zweiten Tag", "gießen P2D 0"), ("Bad jedes Wochenende", "Bad P1W 5"),
            ("lixo às terças e sextas", "lixo P1W:TU,FR 1"),
            ("loiça nos dias úteis", "loiça P1W:MO,TU,WE,TH,FR 0"),
            ("relva todos os fins de semana", "relva P1W 5"),
        ])
    func neighbours(line: String, read: String) throws {
        let draft = ItemDraft(typed: Text(line), today: monday)
        let days = try #require(draft.due).daysSince1970 - monday.daysSince1970
        #expect("\(draft.name) \(draft.repetition?.rule ?? "-") \(days)" == read)
    }

    @Test(
        "What may mean something else stays as typed",
        arguments: [
            "Happy Mondays", "call gran not on Sundays", "flowers for Mondays and Fridays",
            "Brot für montags und freitags", "entrega em dias úteis", "bins every second Tuesday",
            "a list of weekdays", "pills every day except Sundays", "mow on weekend",
            "gym every day until tomorrow", "rest before tomorrow",
        ])
    func plain(line: String) {
        let draft = ItemDraft(typed: Text(line), today: monday)
        #expect(draft.name == line && draft.due == nil && draft.repetition == nil)
    }

    @Test("Every set of days is due on just those, however late it is done, and reads back")
    func allSets() throws {
        for days in UInt8(1)...127 {
            let rule = try #require(Repetition(days: days))
            #expect(
                Repetition(rule: rule.rule) == rule && Repetition(rule.text, rule.weekdays) == rule)
            #expect(Repetition(typed: String(rule.words.dropFirst("every ".count))) == rule)
            for late in 0..<15 {
                let due = rule.first(from: monday)
                let done = due.daysSince1970 - monday.daysSince1970 + late
                let next = try #require((done + 1...done + 7).first { days >> ($0 % 7) & 1 == 1 })
                #expect(
                    rule.next(after: due.adding(days: late), from: due) == monday.adding(days: next)
                )
            }
        }
    }

    @Test("A tick rests it until the next of its days; a new `repeat` alone ends the days")
    func ticked() {
        var anna = Phone(1)
        anna.add("bins every Monday and Thursday")
        for next in [3, 7, 10] {
            anna.tick()
            #expect(
                anna.rows[0].state == .resting
                    && anna.rows[0].details.due == monday.adding(days: next))
            anna.today = monday.adding(days: next)
        }
        anna.edit(anna.rows[0].id, [.set(.repetition, .string("P2W"))])
        #expect(anna.rows[0].details.repetition == Repetition(every: 2, .week))
    }
}
