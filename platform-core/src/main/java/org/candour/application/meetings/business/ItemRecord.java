package org.candour.application.meetings.business;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.BusinessEvent.ItemClosed;
import org.candour.domain.journal.BusinessEvent.MotionPut;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.vote.VoteVerdict;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.BusinessItem;
import org.candour.engine.meetings.BusinessSitting;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.KnownEntry;

/** Describes what a meeting did with an item. It is the same for every reader. */
record ItemRecord(BodyFile bodyFile, MeetingStatus meeting, BusinessItem item) {

  String origin() {
    if (item.carriedFrom().isPresent()) {
      return "Carried over from " + LondonTime.format(item.carriedFrom().get().day());
    }
    return item.standing().isPresent()
        ? "Standing item"
        : item.referredBy().map(body -> "Referred by the " + bodyName(body)).orElse("");
  }

  String status() {
    return item.closed()
        .map(closed -> Sentence.capitalise(closed.outcome().name().toLowerCase(Locale.ROOT)))
        .or(
            () ->
                item.events(MotionPut.class).stream()
                    .reduce((earlier, later) -> later)
                    .map(motion -> motion.carried() ? "Motion carried" : "Motion lost"))
        .orElse("");
  }

  Optional<BusinessView.RecordedOutcome> outcome() {
    return item.entries().stream()
        .filter(entry -> entry.isActive() && entry.event() instanceof ItemClosed)
        .findFirst()
        .map(entry -> outcome(entry.sequence(), (ItemClosed) entry.event()));
  }

  private BusinessView.RecordedOutcome outcome(long sequence, ItemClosed closed) {
    String text =
        switch (closed.outcome()) {
          case NOTED -> "Noted.";
          case AGREED -> "Agreed.";
          case DEFERRED -> "Deferred to the next meeting.";
          case REFERRED -> "Referred to the " + bodyName(closed.to().orElse("")) + ".";
          case REMOVED -> "Removed from the agenda.";
        };
    return new BusinessView.RecordedOutcome(
        sequence, closed.outcome(), text, closed.displayTextOf(BusinessEvent.NOTE));
  }

  List<BusinessView.Motion> motions() {
    return item.entries().stream()
        .filter(entry -> entry.event() instanceof MotionPut)
        .map(entry -> motion(entry, (MotionPut) entry.event()))
        .toList();
  }

  private BusinessView.Motion motion(KnownEntry entry, MotionPut motion) {
    VoteVerdict verdict =
        BusinessSitting.count(
            BusinessSitting.rules(bodyFile, meeting), motion.business(), motion.sitting());
    return new BusinessView.Motion(
        entry.sequence(),
        motion.displayTextOf(BusinessEvent.WORDING),
        motion.carried(),
        verdict.state() == VoteVerdict.State.NOT_SET
            ? "The chair declared the result. " + verdict.message()
            : verdict.message(),
        verdict.cast(),
        entry.isActive(),
        caveats(entry, motion));
  }

  private List<String> caveats(KnownEntry entry, MotionPut motion) {
    if (entry.withdrawn()) {
      return List.of("This was recorded by mistake and has been withdrawn.");
    }
    if (!entry.hasEffect()) {
      return entry.entry().verdict().marks().stream()
          .filter(flag -> flag.kind() == EntryFlag.Kind.BREACH)
          .map(EntryFlag::says)
          .toList();
    }
    return isUndermined(entry, motion)
        ? List.of(
            "The attendance or the interests have been corrected since this vote, and no longer support it.")
        : List.of();
  }

  /** Compares the attendance as now known with the attendance that the vote relied on. */
  private boolean isUndermined(KnownEntry entry, MotionPut motion) {
    BusinessSitting corrected = BusinessSitting.of(bodyFile, meeting, item, entry.latest());
    return !people(corrected.sitting()).containsAll(people(motion.sitting()))
        && (!corrected.obstacles().isEmpty()
            || !corrected.count(motion.sitting().votes()).refused().isEmpty());
  }

  private static Set<PersonId> people(Sitting sitting) {
    return sitting.present().stream()
        .filter(attendee -> attendee.as().seated())
        .map(Attendee::person)
        .collect(Collectors.toSet());
  }

  private String bodyName(String body) {
    return FrameworkNames.body(
        bodyFile.frameworks().on(meeting.startsAt().day()).orElseThrow(), body);
  }
}
