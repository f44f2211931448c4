package org.candour.engine.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementEscalated;
import org.candour.domain.journal.DecisionEvent.DisagreementRaised;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.journal.Disagreement;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.vote.RecordedVotes;
import org.candour.domain.quorum.vote.Voting;
import org.candour.domain.quorum.vote.VotingNotSet;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;

/** Describes decisions, endorsements and disagreements. */
record DecisionEntryFormatter(CaseNames names) {
  EntryText text(DecisionEvent event) {
    if (event instanceof DecisionMade decisionMade) {
      return decided(decisionMade);
    }
    if (event instanceof EndorsementGiven endorsementGiven) {
      return endorsed(endorsementGiven);
    }
    if (event instanceof DisagreementRaised disagreementRaised) {
      return EntryText.of(
          "Disagreement recorded: "
              + names.step(disagreementRaised.review(), disagreementRaised.step()),
          disagreementRaised.step(),
          disagreement(disagreementRaised));
    }
    if (event instanceof DisagreementEscalated disagreementEscalated) {
      return EntryText.of(
          "Disagreement escalated: "
              + names.step(disagreementEscalated.review(), disagreementEscalated.step()),
          disagreementEscalated.step(),
          escalationDetails(disagreementEscalated));
    }
    if (event instanceof DisagreementSettled disagreementSettled) {
      return EntryText.of(
          "Disagreement settled: "
              + names.choice(
                  disagreementSettled.review(),
                  disagreementSettled.step(),
                  disagreementSettled.option()),
          disagreementSettled.step(),
          settled(disagreementSettled));
    }
    if (event instanceof MemberAgreed agreed) {
      return EntryText.of(
          "Agreed: " + agreed(agreed),
          agreed.step(),
          List.of("Individual agreement by one member."));
    }
    if (event instanceof AttendanceCorrected attendanceCorrected) {
      return EntryText.of(
          "Attendance corrected at the "
              + FrameworkNames.body(names.framework(), attendanceCorrected.body()));
    }
    return EntryText.GENERIC;
  }

  private String agreed(MemberAgreed agreed) {
    return agreed.act() == MemberAgreed.Act.EXTEND
        ? "an extension for “"
            + names.step(agreed.review(), agreed.step())
            + "”"
            + EntryText.untilSuffix(agreed.until())
        : names.step(agreed.review(), agreed.step())
            + ": "
            + names.choice(agreed.review(), agreed.step(), agreed.to());
  }

  private EntryText decided(DecisionMade decisionMade) {
    boolean recommends =
        names
            .findStep(decisionMade.review(), decisionMade.step())
            .filter(step -> step instanceof Step.Decision decision && decision.recommends())
            .isPresent();
    return EntryText.of(
        (recommends ? "Recommendation recorded: " : "Decision recorded: ")
            + names.choice(decisionMade.review(), decisionMade.step(), decisionMade.option()),
        decisionMade.step(),
        adopting(circumstances(decisionMade), decisionMade.adopts()));
  }

  private List<String> settled(DisagreementSettled disagreementSettled) {
    return adopting(circumstances(disagreementSettled), disagreementSettled.adopts());
  }

  /** Describes a decision's meeting, and any work that it skipped without saying why. */
  private List<String> circumstances(DecisionEvent event) {
    List<String> sentences = new ArrayList<>(sitting(event, event.basedOnSitting()));
    List<String> skipped =
        event.skipped().stream()
            .filter(id -> !event.answers().containsKey(SkipReason.keyOf(id)))
            .flatMap(id -> names.findStep(event.review(), id).stream())
            .map(step -> "“" + new SkipReason(step).work() + "”")
            .toList();
    if (!skipped.isEmpty()) {
      sentences.add("Work not recorded before the decision: " + Sentence.and(skipped) + ".");
    }
    return sentences;
  }

  private List<String> adopting(List<String> sentences, Optional<Long> adopts) {
    return Stream.concat(
            sentences.stream(),
            adopts.stream()
                .map(names::dayOf)
                .map(
                    day ->
                        day.map(made -> "Confirms the decision of " + LondonTime.format(made) + ".")
                            .orElse("Confirms an earlier decision.")))
        .toList();
  }

  /**
   * Describes the new level's owner, if that can be determined now, and the meeting that escalated
   * it.
   */
  private List<String> escalationDetails(DisagreementEscalated disagreementEscalated) {
    return Stream.concat(
            escalatedTo(disagreementEscalated).stream(),
            disagreement(disagreementEscalated).stream())
        .toList();
  }

  /** Describes the meeting and any proposal. Confirmed minutes quote the text without one. */
  private List<String> disagreement(DecisionEvent event) {
    Disagreement disagreement = Disagreement.in(event).orElseThrow();
    List<String> sentences = new ArrayList<>(sitting(event, disagreement.sitting()));
    if (!disagreement.hasProposal()) {
      return sentences;
    }
    disagreement
        .option()
        .map(id -> names.choice(event.review(), event.step(), id))
        .ifPresent(label -> sentences.add(0, "Proposed but not agreed: " + label + "."));
    if (!disagreement.dissenters().isEmpty()) {
      sentences.add(
          Sentence.capitalise(
                  Sentence.and(disagreement.dissenters().stream().map(names::person).toList()))
              + " disagreed.");
    }
    if (!disagreement.proposedAnswers().isEmpty()) {
      sentences.add("Apart from the reasons for dissent, the answers are those of the proposal.");
    }
    return sentences;
  }

  private Optional<String> escalatedTo(DisagreementEscalated disagreementEscalated) {
    return names
        .findStep(disagreementEscalated.review(), disagreementEscalated.step())
        .filter(Step.Decision.class::isInstance)
        .flatMap(s -> ((Step.Decision) s).escalationPath())
        .map(names.framework().escalationPaths()::get)
        .flatMap(path -> path.from(disagreementEscalated.level(), names.assessment().facts()))
        .flatMap(level -> level.owner())
        .map(owner -> "Escalated to " + owner.name() + ".");
  }

  private EntryText endorsed(EndorsementGiven endorsementGiven) {
    return EntryText.of(
        names.completedStep(endorsementGiven.review(), endorsementGiven.step())
            + ": "
            + names.choice(
                endorsementGiven.review(), endorsementGiven.step(), endorsementGiven.outcome()),
        endorsementGiven.step(),
        List.of());
  }

  List<String> sitting(DecisionEvent event, Optional<Sitting> sitting) {
    return sitting.stream().flatMap(held -> sitting(event, held)).toList();
  }

  private Stream<String> sitting(DecisionEvent event, Sitting sitting) {
    List<String> here =
        sitting.present().stream()
            .filter(a -> a.as().seated())
            .map(a -> a.shownAs())
            .distinct()
            .toList();
    String present =
        FrameworkNames.body(names.framework(), sitting.body())
            + (here.isEmpty() ? "." : ", with " + String.join("; ", here) + ".");
    String aside =
        sitting.withdrawn() == 0
            ? ""
            : sitting.withdrawn() + " withdrew because of a conflict of interest.";
    String votes = sitting.votes().isEmpty() ? "" : votes(event, sitting).summary() + ".";
    return Stream.of(present, votes, aside).filter(s -> !s.isEmpty());
  }

  /** Reads a meeting's votes by the rule under which they were recorded. */
  RecordedVotes votes(JournalEvent event, Sitting sitting) {
    Optional<String> business =
        ReviewStepKey.from(event)
            .flatMap(key -> names.findStep(key.review(), key.step()))
            .filter(Step.Decision.class::isInstance)
            .flatMap(step -> ((Step.Decision) step).businessIn(names.assessment().facts()));
    Voting voting =
        Optional.ofNullable(
                names.entryFramework().orElse(names.framework()).bodies().get(sitting.body()))
            .map(rules -> rules.on(business).voting())
            .orElseGet(VotingNotSet::silent);
    return RecordedVotes.of(sitting.votes(), sitting.present(), voting);
  }
}
