package org.candour.application.meetings.minutes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.meetings.business.BusinessView;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.BusinessItem;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.meetings.QuorumRecord;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.validation.Journal;

/**
 * What minutes say about the quorum and members' interests. It claims nothing for the whole meeting
 * that an item hidden from the reader would contradict.
 *
 * @param verdicts the quorum at each item that was taken, including hidden ones, by id
 * @param withdrew who declared an interest in each item that the reader can see, by id
 * @param allDeclared whether every member present made their declarations in every case
 * @param noMembers the sentence that says that no member was there
 */
record QuorumAndInterests(
    AgendaOrder order,
    QuorumVerdict general,
    Map<String, QuorumVerdict> verdicts,
    Map<String, List<String>> withdrew,
    boolean allDeclared,
    String noMembers) {

  static QuorumAndInterests of(
      MinutesGenerator minutes, AgendaOrder order, BusinessView business, List<MinutedCase> cases) {
    QuorumRecord quorum = new QuorumRecord(minutes.bodyFile(), minutes.meeting());
    Map<String, QuorumVerdict> verdicts = new HashMap<>();
    BusinessAgenda.of(minutes.bodyFile()).at(minutes.meeting().meeting()).stream()
        .filter(item -> item.isTaken() && !item.hasOutcome(ItemOutcome.REMOVED))
        .forEach(
            item ->
                verdicts.put(
                    item.id(),
                    minuted(
                        minutes,
                        quorum.verdict(item),
                        !hasMotion(item) && !item.hasOutcome(ItemOutcome.AGREED))));
    for (ItemStanding item : minutes.meeting().items()) {
      verdicts.put(
          item.item(),
          minuted(minutes, quorum.verdict(item), isForDiscussion(minutes.bodyFile(), item)));
    }

    Map<String, List<String>> withdrew = new HashMap<>();
    business
        .agenda()
        .forEach(
            item ->
                withdrew.put(
                    item.item().id(),
                    item.item().interests().stream().map(business::name).sorted().toList()));
    cases.forEach(minuted -> withdrew.put(minuted.item().item(), minuted.withdrew()));
    boolean seesAll = business.hidden() == 0 && cases.size() == minutes.meeting().items().size();
    return new QuorumAndInterests(
        order,
        minuted(minutes, quorum.verdict(), true),
        verdicts,
        withdrew,
        seesAll
            && !cases.isEmpty()
            && cases.stream().allMatch(minuted -> allDeclared(minutes, minuted.item().caseId())),
        minutes.layout().isBefore(MinutesLayout.GUEST_CHAIRS) || minutes.attended().isEmpty()
            ? "No members were recorded as present."
            : "No one who was present at the time was a member of the group.");
  }

  /** Where the policy sets no quorum, only a decision needs a member to be present. */
  private static QuorumVerdict minuted(
      MinutesGenerator minutes, QuorumVerdict verdict, boolean onlyDiscussed) {
    return onlyDiscussed && !minutes.layout().isBefore(MinutesLayout.GUEST_CHAIRS)
        ? verdict.forDiscussion()
        : verdict;
  }

  private static boolean hasMotion(BusinessItem item) {
    return item.entries().stream()
        .anyMatch(entry -> entry.isActive() && entry.event() instanceof BusinessEvent.MotionPut);
  }

  private static boolean isForDiscussion(BodyFile bodyFile, ItemStanding item) {
    return Optional.ofNullable(bodyFile.cases().get(item.caseId()))
        .flatMap(
            summary ->
                bodyFile
                    .frameworks()
                    .version(summary.versions().getOrDefault(item.review(), 0))
                    .map(
                        policy ->
                            policy.reviews().get(summary.types().getOrDefault(item.review(), ""))))
        .flatMap(type -> type.step(item.step()))
        .filter(step -> step instanceof Step.Obligation duty && duty.metByMeetingOf().isPresent())
        .isPresent();
  }

  private static boolean allDeclared(MinutesGenerator minutes, String caseId) {
    Set<String> asked =
        minutes
            .bodyFile()
            .frameworks()
            .on(minutes.meeting().startsAt().day())
            .map(policy -> policy.access().declarations().keySet())
            .orElse(Set.of());
    List<PersonId> members =
        minutes.attended().stream()
            .filter(attendee -> attendee.as().seated() && !AttendanceRows.advises(attendee))
            .map(Attendee::person)
            .toList();
    if (asked.isEmpty() || members.isEmpty()) {
      return false;
    }
    Journal journal = minutes.request().load(caseId).caseFile().journal();
    Map<PersonId, Set<String>> made =
        AccessRecord.of(journal.asOf(minutes.confirmedAt().orElse(Instant.MAX))).declared();
    return members.stream()
        .allMatch(member -> made.getOrDefault(member, Set.of()).containsAll(asked));
  }

  /** Returns the row below the attendance, or empty if there is nothing to say. */
  Optional<Row> row(MinutesLayout layout) {
    List<String> sentences = new ArrayList<>();
    List<Passage> passages = new ArrayList<>();
    List<QuorumVerdict> all =
        verdicts.isEmpty() ? List.of(general) : List.copyOf(verdicts.values());
    if (all.stream().allMatch(verdict -> verdict.state() == QuorumVerdict.State.QUORATE)) {
      sentences.add("The meeting was quorate.");
    } else if (all.stream().noneMatch(QuorumVerdict::allows)) {
      boolean oneReason = all.stream().map(QuorumVerdict::missing).distinct().count() == 1;
      passages.add(
          new Passage.Urgent(oneReason ? notQuorate(all.get(0)) : "The meeting was not quorate."));
    } else {
      items(QuorumVerdict.State.NOT_QUORATE)
          .ifPresent(
              items ->
                  passages.add(
                      new Passage.Urgent("The meeting was not quorate for " + items + ".")));
      items(QuorumVerdict.State.QUORATE)
          .ifPresent(items -> sentences.add("The meeting was quorate for " + items + "."));
      if (!layout.isBefore(MinutesLayout.GUEST_CHAIRS) && beganQuorate()) {
        passages.add(0, new Passage.Words(sentences.remove(0)));
      }
    }
    boolean statesQuorum = !sentences.isEmpty() || !passages.isEmpty();
    List<String> interests = interests();
    sentences.addAll(interests);
    if (!sentences.isEmpty()) {
      passages.add(new Passage.Words(String.join(" ", sentences)));
    }
    String withQuorum = interests.isEmpty() ? "Quorum" : "Quorum and interests";
    return passages.isEmpty()
        ? Optional.empty()
        : Optional.of(new Row(statesQuorum ? withQuorum : "Interests", true, "", passages));
  }

  /** Whether a quorate item comes before the first visible item that was not. */
  private boolean beganQuorate() {
    return order.positions().stream()
        .map(AgendaOrder.Position::item)
        .filter(withdrew::containsKey)
        .flatMap(item -> Stream.ofNullable(verdicts.get(item)))
        .map(QuorumVerdict::state)
        .filter(Set.of(QuorumVerdict.State.QUORATE, QuorumVerdict.State.NOT_QUORATE)::contains)
        .findFirst()
        .equals(Optional.of(QuorumVerdict.State.QUORATE));
  }

  /** Returns the row that goes under an item that was taken without a quorum. */
  Optional<Row> inquorate(String item) {
    return Optional.ofNullable(verdicts.get(item))
        .filter(verdict -> !verdict.allows())
        .map(verdict -> Row.named("Quorum", new Passage.Urgent(notQuorate(verdict))));
  }

  private String notQuorate(QuorumVerdict verdict) {
    return "The meeting was not quorate. "
        + (verdict.missing().isEmpty()
            ? noMembers
            : "It needed " + Sentence.and(verdict.missing()) + ".");
  }

  /** Returns text such as "items 2 and 3", for the visible items in this state. */
  private Optional<String> items(QuorumVerdict.State state) {
    List<String> numbers =
        order.positions().stream()
            .filter(position -> withdrew.containsKey(position.item()))
            .filter(
                position ->
                    Optional.ofNullable(verdicts.get(position.item()))
                        .filter(verdict -> verdict.state() == state)
                        .isPresent())
            .map(AgendaOrder.Position::number)
            .toList();
    return numbers.isEmpty()
        ? Optional.empty()
        : Optional.of(Plural.choose(numbers.size(), "item ", "items ") + Sentence.and(numbers));
  }

  private List<String> interests() {
    List<String> sentences = new ArrayList<>();
    for (AgendaOrder.Position position : order.positions()) {
      List<String> people = withdrew.getOrDefault(position.item(), List.of());
      if (!people.isEmpty()) {
        sentences.add(
            Sentence.and(people)
                + " declared an interest in item "
                + position.number()
                + " and withdrew.");
      }
    }
    return sentences.isEmpty() && allDeclared
        ? List.of("No member present declared an interest.")
        : sentences;
  }
}
