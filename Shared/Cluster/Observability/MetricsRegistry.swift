package import Metrics
import Synchronization

/// All metrics of the program, which it renders as Prometheus text.
///
/// Counters are named `…_total`. Timers become histograms named `…_seconds`, and recorders
/// histograms of sizes; gauges and meters become gauges. Creating a metric takes a lock and a
/// look-up, while updating one takes at most a short lock. So create each metric once and keep it.
package final class MetricsRegistry: MetricsFactory, Sendable {
    /// Series in one family, that is, metrics of one name with different labels. Beyond that,
    /// samples with new labels are added to one series labelled `overflow="true"`.
    package static let seriesPerFamilyMax = 500
    /// Names of metrics. Beyond that, new ones are not shown.
    package static let familiesMax = 500

    private enum Kind: String {
        case counter, gauge, histogram
    }

    private struct Family {
        let kind: Kind
        /// Labels as rendered → series.
        var series: [String: any MetricSeries] = [:]
    }

    private let families = Mutex<[String: Family]>([:])
    private let refused = CounterSeries()

    package init() {
        families.withLock {
            $0["larder_metric_series_refused_total"] = Family(kind: .counter, series: ["": refused])
        }
    }

    /// Returns all metrics as text, sorted by name and then by labels.
    package func render() -> String {
        var text = ""
        let all = families.withLock { $0 }
        for (name, family) in all.sorted(by: { $0.key < $1.key }) {
            text += "# TYPE \(name) \(family.kind.rawValue)\n"
            for (labels, series) in family.series.sorted(by: { $0.key < $1.key }) {
                series.render(name: name, labels: labels, into: &text)
            }
        }
        return text
    }

    /// Returns the series with this name and these labels. If there are too many names, or the name
    /// belongs to another kind of metric, it returns one that is not shown.
    private func series<Series: MetricSeries>(
        _ kind: Kind, _ name: String, _ dimensions: [(String, String)], make: () -> Series
    ) -> Series {
        let labels = PrometheusText.labels(dimensions)
        return families.withLock { families in
            guard families[name] != nil || families.count < Self.familiesMax else {
                return refuse(make())
            }
            var family = families[name] ?? Family(kind: kind)
            let isFull =
                family.series[labels] == nil && family.series.count >= Self.seriesPerFamilyMax
            let key = isFull ? PrometheusText.labels([("overflow", "true")]) : labels
            if isFull { refused.increment(by: 1) }
            if let known = family.series[key] {
                return known as? Series ?? refuse(make())
            }
            guard family.kind == kind else { return refuse(make()) }
            let made = make()
            family.series[key] = made
            families[name] = family
            return made
        }
    }

    private func refuse<Series: MetricSeries>(_ hidden: Series) -> Series {
        refused.increment(by: 1)
        return hidden
    }

    private func remove(_ handler: AnyObject) {
        families.withLock { families in
            for (name, family) in families {
                guard let labels = family.series.first(where: { $0.value === handler })?.key else {
                    continue
                }
                families[name]?.series[labels] = nil
                if family.series.count == 1 { families[name] = nil }
                return
            }
        }
    }
}

extension MetricsRegistry {
    package func makeCounter(label: String, dimensions: [(String, String)]) -> any CounterHandler {
        series(.counter, Self.name(label, unit: "_total"), dimensions) { CounterSeries() }
    }

    package func makeFloatingPointCounter(
        label: String, dimensions: [(String, String)]
    ) -> any FloatingPointCounterHandler {
        series(.counter, Self.name(label, unit: "_total"), dimensions) { NumberSeries() }
    }

    package func makeMeter(label: String, dimensions: [(String, String)]) -> any MeterHandler {
        series(.gauge, Self.name(label), dimensions) { NumberSeries() }
    }

    package func makeRecorder(
        label: String, dimensions: [(String, String)], aggregate: Bool
    ) -> any RecorderHandler {
        guard aggregate else {
            return series(.gauge, Self.name(label), dimensions) { NumberSeries() }
        }
        return series(.histogram, Self.name(label), dimensions) {
            HistogramSeries(bounds: HistogramSeries.sizes)
        }
    }

    package func makeTimer(label: String, dimensions: [(String, String)]) -> any TimerHandler {
        series(.histogram, Self.name(label, unit: "_seconds"), dimensions) {
            HistogramSeries(bounds: HistogramSeries.seconds)
        }
    }

    package func destroyCounter(_ handler: any CounterHandler) { remove(handler) }
    package func destroyFloatingPointCounter(_ handler: any FloatingPointCounterHandler) {
        remove(handler)
    }
    package func destroyMeter(_ handler: any MeterHandler) { remove(handler) }
    package func destroyRecorder(_ handler: any RecorderHandler) { remove(handler) }
    package func destroyTimer(_ handler: any TimerHandler) { remove(handler) }

    private static func name(_ label: String, unit: String = "") -> String {
        let name = PrometheusText.metricName(label)
        return name.hasSuffix(unit) ? name : name + unit
    }
}
