package org.candour.engine.summary;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.DecisionOptions;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.decisions.QuorumRules;
import org.candour.engine.summary.ExceptionItem.Detail;
import org.candour.engine.validation.KnownEntry;

/** Finds where a review departed from its procedure. An entry has each kind of departure once. */
record DepartureExceptions(ReviewWork work) {

  List<ExceptionItem> items() {
    return work.pathways().stream()
        .flatMap(
            pathway ->
                Stream.concat(
                    work.entriesOf(pathway).flatMap(entry -> in(pathway, entry)),
                    workNotDone(pathway).stream()))
        .toList();
  }

  /** A decision that is made again adds no departure for the same work. */
  private List<ExceptionItem> workNotDone(ReviewStatus pathway) {
    List<ExceptionItem> items = new ArrayList<>();
    Set<String> counted = new HashSet<>();
    for (KnownEntry entry : work.entriesOf(pathway).filter(KnownEntry::isActive).toList()) {
      if (entry.event() instanceof DecisionEvent decision) {
        List<String> undone =
            decision.skipped().stream()
                .filter(step -> !decision.answers().containsKey(SkipReason.keyOf(step)))
                .filter(step -> !counted.contains(step) && !wasDoneBefore(pathway, step, entry))
                .toList();
        counted.addAll(undone);
        if (!undone.isEmpty()) {
          items.add(
              ReviewWork.settledAtOnce(Detail.WORK_NOT_DONE, work.stepOf(pathway, entry), entry)
                  .about(names(pathway, undone)));
        }
      }
    }
    return items;
  }

  /** Work that was done in time, and only recorded afterwards, was not skipped. */
  private static boolean wasDoneBefore(ReviewStatus pathway, String step, KnownEntry decision) {
    return pathway
        .step(step)
        .flatMap(StepStatus::met)
        .filter(done -> done.start().isBefore(decision.latest()))
        .isPresent();
  }

  private static String names(ReviewStatus pathway, List<String> steps) {
    return steps.stream()
        .flatMap(id -> ReviewWork.step(pathway, id).stream())
        .map(step -> new SkipReason(step).work())
        .collect(Collectors.joining("; "));
  }

  private Stream<ExceptionItem> in(ReviewStatus pathway, KnownEntry entry) {
    Optional<Step> step = work.stepOf(pathway, entry);
    Stream<ExceptionItem> flagged =
        entry.entry().verdict().marks().stream()
            .flatMap(flag -> detail(pathway, entry, flag).stream())
            .distinct()
            .map(detail -> ReviewWork.settledAtOnce(detail, step, entry))
            .map(item -> withRules(item, pathway, entry));
    List<String> absent = absentPartners(pathway, entry);
    return absent.isEmpty()
        ? flagged
        : Stream.concat(
            flagged,
            Stream.of(
                ReviewWork.settledAtOnce(Detail.WITHOUT_PARTNER, step, entry)
                    .about(Sentence.and(absent))));
  }

  /** Quotes the policy as it was at the time. A flag's own words may give details of the case. */
  private ExceptionItem withRules(ExceptionItem item, ReviewStatus pathway, KnownEntry entry) {
    if (item.detail() != Detail.OVERRIDE_AT_DECISION
        && item.detail() != Detail.OVERRIDE_ELSEWHERE) {
      return item;
    }
    Optional<Framework> policy =
        work.caseFile().frameworks().version(entry.entry().metadata().framework());
    // A check with no rule of its own, such as for a delay, borrows the rule of the publication.
    Optional<String> borrowed =
        entry.event() instanceof PublicationEvent release
            ? ReviewWork.step(pathway, release.step()).map(step -> step.rule().id().value())
            : Optional.empty();
    List<String> rules =
        entry.entry().verdict().marks().stream()
            .filter(flag -> detail(pathway, entry, flag).equals(Optional.of(item.detail())))
            .flatMap(flag -> flag.rule().stream())
            .filter(id -> !borrowed.equals(Optional.of(id)))
            .flatMap(id -> policy.map(framework -> framework.rules().get(id)).stream())
            .map(rule -> "“" + rule.text() + "”")
            .distinct()
            .toList();
    if (rules.isEmpty()) {
      return borrowed.isPresent() ? item.about("A check before publication was not met.") : item;
    }
    boolean one = rules.size() == 1;
    String task =
        (one ? " It was" : " They were") + " set aside for the task “" + item.subject() + "”.";
    return item.about(
        (one ? "The rule says: " : "The rules say: ")
            + String.join(" ", rules)
            + (item.subject().isEmpty() ? "" : task));
  }

  private Optional<Detail> detail(ReviewStatus pathway, KnownEntry entry, EntryFlag flag) {
    boolean overridden = flag.kind() == EntryFlag.Kind.OVERRIDDEN;
    if ((overridden || flag.kind() == EntryFlag.Kind.BREACH)
        && flag.rule().isPresent()
        && constitution(pathway, entry)
            .flatMap(Constitution::quorumRule)
            .map(rule -> rule.id().value())
            .equals(flag.rule())) {
      return Optional.of(Detail.INQUORATE);
    }
    if (!entry.isActive()) {
      return Optional.empty();
    }
    if (DecisionOptions.isAgainstPolicy(flag)) {
      return Optional.of(Detail.AGAINST_CRITERIA);
    }
    boolean decides = ReviewJournalIndex.outcomeOf(entry.event()).isPresent();
    return Optional.of(decides ? Detail.OVERRIDE_AT_DECISION : Detail.OVERRIDE_ELSEWHERE)
        .filter(any -> overridden);
  }

  /** Returns the rules that a decision's meeting had at the time. */
  private Optional<Constitution> constitution(ReviewStatus pathway, KnownEntry entry) {
    if (!(entry.event() instanceof DecisionMade made)) {
      return Optional.empty();
    }
    Optional<String> business =
        work.stepOf(pathway, entry)
            .filter(Step.Decision.class::isInstance)
            .flatMap(step -> ((Step.Decision) step).businessIn(work.assessment().facts()));
    return made.sitting()
        .flatMap(
            sitting ->
                work.caseFile()
                    .frameworks()
                    .version(entry.entry().metadata().framework())
                    .map(framework -> framework.bodies().get(sitting.body())))
        .map(rules -> rules.on(business));
  }

  private List<String> absentPartners(ReviewStatus pathway, KnownEntry entry) {
    if (!entry.isActive()
        || !(entry.event() instanceof DecisionMade made)
        || work.stepOf(pathway, entry).filter(step -> step.goesBack(made.option())).isPresent()) {
      return List.of();
    }
    return constitution(pathway, entry)
        .map(rules -> new QuorumRules(rules).absentPartners(attendance(made)))
        .orElse(List.of());
  }

  private Sitting attendance(DecisionMade made) {
    Sitting recorded = made.sitting().orElseThrow();
    return work.journal()
        .active(AttendanceCorrected.class)
        .filter(later -> recorded.isOf(later.body(), later.meeting(), later.item()))
        .map(AttendanceCorrected::sitting)
        .reduce(recorded, (earlier, later) -> later);
  }
}
