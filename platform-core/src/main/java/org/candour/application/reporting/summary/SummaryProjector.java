package org.candour.application.reporting.summary;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.Engine;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.CaseSummary;

/**
 * Rebuilds the stored summaries of cases that have changed.
 *
 * <p>A summary is rebuilt when it is next read, and by an hourly job. It is also rebuilt on reading
 * once a deadline has passed, because a repeat can be missed without any entry.
 */
public record SummaryProjector(
    PartnershipId partnership, Store.Tx tx, PartnershipData data, Instant now) {

  /** Rebuilds up to {@code maximum} summaries after this case id, and returns them by case id. */
  public Map<String, CaseSummary> rebuild(String afterId, int maximum) {
    return rebuild(tx.repository(SummaryRepository.class).outdated(partnership, afterId, maximum));
  }

  Map<String, CaseSummary> rebuild(List<CaseRow> rows) {
    SummaryRepository repository = tx.repository(SummaryRepository.class);
    List<StoredCase> cases = data.cases().inBatches(rows);
    Map<String, CaseSummary> rebuilt = new HashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      CaseFile caseFile = cases.get(i).caseFile();
      // Another node's clock may be ahead, and the summary must cover every entry under the tag.
      Instant at =
          caseFile.journal().stream()
              .map(entry -> entry.metadata().recorded())
              .reduce(now, (a, b) -> b.isAfter(a) ? b : a);
      CaseSummary summary =
          new CaseSummariser(caseFile, Engine.assess(caseFile, at, at)).summarise(rows.get(i).id());
      repository.put(partnership, rows.get(i), summary);
      rebuilt.put(rows.get(i).id(), summary);
    }
    return rebuilt;
  }
}
