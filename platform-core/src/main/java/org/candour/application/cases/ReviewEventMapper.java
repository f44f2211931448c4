package org.candour.application.cases;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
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
    throw new IllegalArgumentException("No events for " + command.getClass());
  }

  private List<JournalEvent> opened(ReviewCommand.OpenReview openReview) {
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

  public static List<JournalEvent> referralEvents(ReferralCommand.Refer refer) {
    List<JournalEvent> events = new ArrayList<>();
    events.add(new ReviewEvent.CaseOpened(""));
    if (!refer.facts().isEmpty()) {
      events.add(new ReviewEvent.FactsRecorded(refer.facts()));
    }
    events.add(
        new ReviewEvent.ReviewOpened("review-1", refer.type(), refer.agency(), refer.answers()));
    refer.family().map(FamilyEventMapper::eventsFor).ifPresent(events::addAll);
    return events;
  }
}
