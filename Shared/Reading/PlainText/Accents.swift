/// Unicode's canonical decompositions of small Latin, Greek and Cyrillic letters. A keyboard writes “ą”
/// as one scalar, and a Mac's file names or a PDF may have it as “a” and an accent.
enum Accents {
    /// The letter's base and its accent. The base may have an accent of its own.
    static func decomposition(of letter: Unicode.Scalar) -> Text? {
        switch letter.value {
        case 0xE0...0x4FF, 0x1E00...0x1EFF: decompositions[Int(letter.value)]
        default: nil
        }
    }

    private static let decompositions: [Int: Text] = {
        var all: [Int: Text] = [:]
        for line in table.lines {
            let accent = line.words[0]
            var pairs = line.words[1]
            while let letter = pairs.popFirst(), let base = pairs.popFirst() {
                var parts = Text()
                parts.append(base)
                all[Int(letter.value)] = parts + accent
            }
        }
        return all
    }()

    /// A line has an accent, and then each letter with that accent, followed by its base.
    /// Tests/ItemRules/SamenessTests.swift checks every one.
    private static let table: Text = """
        \u{300} àaèeìiòoùuǜüǹnѐеѝиḕēṑōẁwầâằăềêồôờơừưỳy
        \u{301} áaéeíióoúuýyćcĺlńnŕrśsźzǘüǵgǻåǽæǿøΐϊάαέεήηίιΰϋόούυώωѓгќкḉçḗēḯïḱkḿmṍõṓōṕpṹũẃwấâắă
        \u{301} ếêốôớơứư
        \u{302} âaêeîiôoûuĉcĝgĥhĵjŝsŵwŷyẑzậạệẹộọ
        \u{303} ãañnõoĩiũuṽvẫâẵăẽeễêỗôỡơữưỹy
        \u{304} āaēeīiōoūuǖüǟäǡȧǣæǭǫȫöȭõȱȯȳyӣиӯуḡgḹḷṝṛ
        \u{306} ăaĕeğgĭiŏoŭuйиўуӂжӑаӗеḝȩặạ
        \u{307} ċcėeġgżzȧaȯoḃbḋdḟfḣhṁmṅnṗpṙrṡsṥśṧšṩṣṫtẇwẋxẏy
        \u{308} äaëeïiöoüuÿyϊιϋυёеїіӓаӛәӝжӟзӥиӧоӫөӭэӱуӵчӹыḧhṏõṻūẅwẍxẗt
        \u{309} ảaẩâẳăẻeểêỉiỏoổôởơủuửưỷy
        \u{30A} åaůuẘwẙy
        \u{30B} őoűuӳу
        \u{30C} čcďděeľlňnřršsťtžzǎaǐiǒoǔuǚüǧgǩkǯʒǰjȟh
        \u{30F} ȁaȅeȉiȍoȑrȕuѷѵ
        \u{311} ȃaȇeȋiȏoȓrȗu
        \u{31B} ơoưu
        \u{323} ḅbḍdḥhḳkḷlṃmṇnṛrṣsṭtṿvẉwẓzạaẹeịiọoợơụuựưỵy
        \u{324} ṳu
        \u{325} ḁa
        \u{326} șsțt
        \u{327} çcģgķkļlņnŗrşsţtȩeḑdḩh
        \u{328} ąaęeįiųuǫo
        \u{32D} ḓdḙeḽlṋnṱtṷu
        \u{32E} ḫh
        \u{330} ḛeḭiṵu
        \u{331} ḇbḏdḵkḻlṉnṟrṯtẕzẖh
        """
}
