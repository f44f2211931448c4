package org.candour.application.cases;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;

/** Maps referrals and commands on reviews and facts to events. */
public record ReviewEventMapper(CommandContext context, PartnershipData.StoredJournal journal) {
  List<JournalEvent> eventsFor(ReviewCommand command) {
    if (command instanceof ReviewCommand.OpenReview openReview) {
      return opened(openReview);
    }
    if (command instanceof ReviewCommand.RecordFacts recordFacts) {
      return List.of(new ReviewEvent.FactsRecorded(recordFacts.facts()));
    }
    if (command instanceof ReviewCommand.SetAside setAside) {
      return List.of(new SetAsideEventMapper(context).of(setAside));
    }
    if (command instanceof ReviewCommand.PassOn passOn) {
      return List.of(passedOn(passOn));
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }

  private static JournalEvent passedOn(ReviewCommand.PassOn passOn) {
    Map<String, Value> answers = new HashMap<>();
    answers.put(ReviewEvent.CasePassedOn.AREA, new Value.Text(passOn.area()));
    passOn
        .theirReference()
        .ifPresent(given -> answers.put(ReviewEvent.CasePassedOn.REFERENCE, new Value.Text(given)));
    return new ReviewEvent.CasePassedOn(passOn.agreed(), answers);
  }

  private List<JournalEvent> opened(ReviewCommand.OpenReview openReview) {
    ReferrerEmailCheck.require(openReview.answers());
    List<JournalEvent> events = new ArrayList<>();
    if (!openReview.facts().isEmpty()) {
      events.add(new ReviewEvent.FactsRecorded(openReview.facts()));
    }
    long reviews =
        journal.entries().stream()
            .filter(e -> e.event() instanceof ReviewEvent.ReviewOpened)
            .count();
    events.add(
        new ReviewEvent.ReviewOpened(
            "review-" + (reviews + 1),
            openReview.type(),
            openReview.agency(),
            openReview.answers()));
    return events;
  }
}
