package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.papers.DecisionSentence;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.framework.Constitution;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.KnownEntry;

/** The panel that opens a report: each decision, who made it, and anything that qualifies it. */
record DecisionPanel(ReportMaterial material) {

  /** Returns the panel, with further rows, such as the reasons, after the first decision. */
  Passage with(List<Passage.Labelled.Row> answers) {
    List<StepStatus> decided = material.tables().decided();
    List<Passage.Labelled.Row> rows = new ArrayList<>();
    for (StepStatus step : decided.stream().flatMap(StepStatus::attributed).toList()) {
      rows.add(outcome(step, rows.isEmpty()));
    }
    if (rows.isEmpty()) {
      return new Passage.Panel("", "", List.of(new Passage.Words(DecisionSentence.UNDECIDED)));
    }
    rows.addAll(1, answers);
    for (StepStatus step : decided) {
      disagreement(step).ifPresent(rows::add);
      material
          .record()
          .answers()
          .completion(step)
          .flatMap(this::missingQuorum)
          .ifPresent(rows::add);
    }
    return Passage.Panel.of(rows);
  }

  private Passage.Labelled.Row outcome(StepStatus step, boolean first) {
    ReviewRecord record = material.record();
    String label = step.outcomeLabel().orElseThrow();
    List<Passage> passages = new ArrayList<>();
    passages.add(first ? new Passage.Outcome(label) : new Passage.RunIn(label, ""));
    record
        .answers()
        .completion(step)
        .map(
            entry ->
                material.isPlain() && step.step() instanceof Step.Endorsement
                    ? DecisionSentence.ofResponse(record.view(), step, entry, record::personName)
                    : DecisionSentence.of(record.view(), step, entry, record::personName))
        .ifPresent(sentence -> passages.add(new Passage.Words(sentence)));
    new LaterCorrection(material).after(step).ifPresent(passages::add);
    return new Passage.Labelled.Row(step.step().name(), true, "", passages);
  }

  private Optional<Passage.Labelled.Row> disagreement(StepStatus step) {
    List<Passage> sentences = new ArrayList<>();
    material
        .record()
        .disagreements(step)
        .forEach(stage -> sentences.add(new Passage.Words(stage.summary())));
    material
        .record()
        .dissenters(step)
        .ifPresent(
            names -> sentences.add(new Passage.Words(names + " disagreed." + pointerToDecision())));
    return sentences.isEmpty()
        ? Optional.empty()
        : Optional.of(new Passage.Labelled.Row("Disagreement", true, "", sentences));
  }

  private String pointerToDecision() {
    List<ReportTemplate.Section> sections = material.template().sections();
    return sections.stream()
        .filter(section -> section.shows().contains(ReportTemplate.Listing.DECISION))
        .findFirst()
        .map(section -> " See " + material.placeOf(section) + ".")
        .orElse("");
  }

  private Optional<Passage.Labelled.Row> missingQuorum(KnownEntry decision) {
    Optional<String> rule =
        decision
            .event()
            .basedOnSitting()
            .map(meeting -> material.record().view().framework().bodies().get(meeting.body()))
            .flatMap(Constitution::quorumRule)
            .map(quorum -> quorum.id().value());
    return decision.entry().verdict().marks().stream()
        .filter(flag -> rule.isPresent() && flag.rule().equals(rule))
        .filter(flag -> flag.says().startsWith(QuorumVerdict.NOT_QUORATE))
        .findFirst()
        .map(flag -> Passage.Labelled.Row.named("Quorum", new Passage.Urgent(flag.says())));
  }
}
