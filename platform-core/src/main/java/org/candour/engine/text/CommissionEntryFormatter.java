package org.candour.engine.text;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.time.LondonTime;

/** Describes the commissioning of a reviewer. Titles appear in lists, so they name no one. */
record CommissionEntryFormatter(CaseNames names) {
  EntryText text(CommissionEvent event) {
    if (event instanceof CommissionEvent.CandidateRecorded candidate) {
      List<String> details = new ArrayList<>();
      details.add("Quote: " + new Value.Money(candidate.pence()).displayText() + ".");
      candidate
          .answer()
          .ifPresent(id -> details.add(names.choice(event.review(), candidate.step(), id) + "."));
      return EntryText.of("Candidate for reviewer recorded", candidate.step(), details);
    }
    if (event instanceof CommissionEvent.ReviewerAppointed appointed) {
      return EntryText.of("Candidate appointed to this review", appointed.step(), List.of());
    }
    if (event instanceof CommissionEvent.CostRecorded cost) {
      return EntryText.of(
          cost.costKind().label() + " recorded", new Value.Money(cost.pence()).displayText() + ".");
    }
    if (event instanceof CommissionEvent.ReviewerAsked asked) {
      return EntryText.of(
          "Written request sent to the reviewer",
          "",
          asked.dueOn().map(day -> "Reply due by " + LondonTime.format(day) + ".").stream()
              .toList());
    }
    return EntryText.of(
        event instanceof CommissionEvent.ReviewerRemoved
            ? "Reviewer’s appointment ended"
            : "Reviewer replied to a written request");
  }
}
