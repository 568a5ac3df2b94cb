/// Metrics that version 0.1.0 exported under another name. Each series is rendered under both.
enum LegacyMetrics {
    /// Current name → name in 0.1.0.
    private static let aliases = [
        "larder_http_request_seconds": "http_server_request_duration_seconds",
        "larder_instance_info": "larder_instance",
        "larder_live_changes_dropped_total": "larder_live_dropped_total",
        "larder_live_changes_passed_total": "larder_live_passed_total",
        "larder_pushes_refused_total": "larder_gateway_pushes_refused_total",
        "larder_pushes_turned_away_total": "larder_gateway_pushes_turned_away_total",
        "larder_ring_requests_in_flight": "larder_requests_under_way",
        "larder_shard_batch_writes": "larder_shard_batch_parts",
        "larder_stream_changes_dropped_total": "larder_changes_untold_total",
        "larder_sync_documents_total": "larder_gateway_sync_documents_total",
        "larder_wave_pushes": "larder_gateway_wave_pushes",
    ]

    static func addingAliases<Family>(to families: [String: Family]) -> [String: Family] {
        var all = families
        for (name, alias) in aliases { all[alias] = families[name] }
        return all
    }
}
