package org.candour.application.cases.papers;

import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.Provenance;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.KnownEntry;

/** Says who made a decision, and when. */
public final class DecisionSentence {

  /** What a paper says before there is any decision. */
  public static final String UNDECIDED = "No decision has been recorded.";

  private DecisionSentence() {}

  /**
   * Returns the sentence for the entry that completed a decision.
   *
   * @param names gives a person's name as the paper prints it
   */
  public static String of(
      CaseView view, StepStatus step, KnownEntry entry, Function<PersonId, String> names) {
    return sentence("decision", "Decided by ", decider(view, step, entry, names), entry);
  }

  /** Returns the sentence for an endorsement, whose author responded to a decision of others. */
  public static String ofResponse(
      CaseView view, StepStatus step, KnownEntry entry, Function<PersonId, String> names) {
    return sentence("response", "Response given by ", decider(view, step, entry, names), entry);
  }

  private static String sentence(String noun, String by, Optional<String> who, KnownEntry entry) {
    if (entry.provenance() == Provenance.OUTSIDE_UNDATED) {
      return "The date of the " + noun + " is not recorded.";
    }
    String on = " on " + LondonTime.format(entry.happened().day()) + ".";
    return who.map(by::concat).orElse("Recorded") + on;
  }

  /** The author of a reported decision, or of a body's, only recorded it. */
  private static Optional<String> decider(
      CaseView view, StepStatus step, KnownEntry entry, Function<PersonId, String> names) {
    Optional<Sitting> meeting = entry.event().basedOnSitting();
    if (meeting.isPresent()) {
      String body = FrameworkNames.body(view.framework(), meeting.get().body());
      return Optional.of("the " + body.replaceFirst("^[Tt]he ", ""));
    }
    Owner owner = step.original().takenBy(view.assessment().facts()).orElse(step.step().owner());
    EntryMetadata metadata = entry.entry().metadata();
    boolean joint =
        entry.event() instanceof DecisionEvent.DecisionMade made && !made.agreedBy().isEmpty();
    return joint
            || entry.isOutside()
            || owner instanceof Owner.OfBody
            || metadata.basis() == EntryBasis.REPORT
        ? Optional.empty()
        : Optional.of(names.apply(metadata.by().person()));
  }
}
