package org.candour.engine.decisions;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.candour.domain.body.Attendee;
import org.candour.domain.framework.Constitution;
import org.candour.domain.journal.Sitting;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;

/**
 * What a meeting needs before it decides an item, besides a quorum: a chair, and its voters'
 * declarations.
 */
public record SittingReadiness(Sitting sitting) {
  /** Returns each person present in a voting seat, whether or not they have a vote on this item. */
  public List<Attendee> members() {
    Map<PersonId, Attendee> members = new LinkedHashMap<>();
    sitting.present().stream()
        .filter(
            attendee ->
                attendee.as().seated() && attendee.seat().isPresent() && attendee.terms().votes())
        .forEach(attendee -> members.putIfAbsent(attendee.person(), attendee));
    return List.copyOf(members.values());
  }

  /**
   * Returns the refusal if any member has yet to make their declarations.
   *
   * @param name what the message calls a member
   */
  public Optional<Reason> missingDeclarations(
      Predicate<PersonId> mustDeclare, Function<Attendee, String> name) {
    List<String> names =
        members().stream().filter(member -> mustDeclare.test(member.person())).map(name).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Reason.integrity(
                    "votes", Sentence.and(names) + " must declare any interests before the vote.")
                .withRemedy("Record each declaration on the meeting page."));
  }

  /**
   * Returns the refusal if members are present, the policy says who chairs them, and nobody does.
   */
  public Optional<Reason> missingChair(Constitution constitution) {
    return constitution
        .chairRule()
        .filter(rule -> sitting.chair().isEmpty() && !members().isEmpty())
        .map(
            rule ->
                Reason.integrity(
                    "chair",
                    "Record who is chairing, on the meeting page, before you record the decision."));
  }
}
