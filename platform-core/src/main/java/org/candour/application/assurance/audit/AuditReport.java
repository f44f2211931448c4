package org.candour.application.assurance.audit;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.common.sections.PrintGaps;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.ReportStyle;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.challenges.VisibleChallenge;

/**
 * An audit's report. It follows the record until it is sent, and again if it is sent back.
 *
 * @param step the step that sending it completes
 * @param owner whether the reader owns that step
 * @param awaited the agencies whose forms a draft still lacks, unless their request is closed
 * @param outdated the sections of a sent report that the record would now word differently. The
 *     plan is not among them, because it is meant to move on
 */
public record AuditReport(
    AuditView view,
    AuditReportTemplate template,
    StepStatus step,
    String title,
    List<Section> sections,
    boolean owner,
    List<AuditView.Party> awaited,
    List<String> outdated) {
  /**
   * One section.
   *
   * @param content the saved text, or else the draft
   * @param listed what the record adds below the text
   * @param edit the entry that last saved it
   */
  public record Section(
      AuditReportTemplate.Section template,
      ReportText content,
      List<Passage> listed,
      Optional<JournalEntry> edit,
      List<SectionGap> gaps) {
    /** Returns its text without markup. */
    public String text() {
      return content.asPlain();
    }

    public String id() {
      return template.id();
    }

    List<SectionGap> printGaps() {
      return PrintGaps.in(printed(), text());
    }

    Section withGaps(List<SectionGap> more) {
      return new Section(
          template, content, listed, edit, Stream.concat(gaps.stream(), more.stream()).toList());
    }

    public long revision() {
      return edit.map(JournalEntry::sequence).orElse(0L);
    }

    public SectionedDocument.Section printed() {
      SectionedDocument.Section empty = SectionedDocument.Section.headed(id(), template.name());
      return id().equals(AuditReportTemplate.SUMMARY)
          ? empty.with(listed).withText(content)
          : empty.withText(content).with(listed);
    }
  }

  public Optional<Section> section(String id) {
    return sections.stream().filter(section -> section.id().equals(id)).findFirst();
  }

  /** Returns the sections that have something to show. */
  public List<SectionedDocument.Section> printed() {
    return printed(false);
  }

  /** A draft also marks each section that must be written before it can be sent. */
  private List<SectionedDocument.Section> printed(boolean draft) {
    return sections.stream()
        .map(
            section ->
                draft && section.gaps().stream().anyMatch(SectionGap::blocking)
                    ? section.printed().orElse(SectionedDocument.UNWRITTEN)
                    : section.printed())
        .filter(section -> !section.passages().isEmpty())
        .toList();
  }

  public boolean isSent() {
    return step.isDone();
  }

  /** Says what sending it now would leave out. Empty if no form is awaited. */
  public Optional<String> warning() {
    if (awaited.isEmpty()) {
      return Optional.empty();
    }
    String count = Plural.count(awaited.size(), "organisation has", "organisations have");
    return Optional.of(
        view.audit().rules().hasSubjects()
            ? count + " not sent every form, so the results are incomplete."
            : count
                + " not replied. If you send the report now, it will have no organisation’s own grades or promised improvements.");
  }

  public boolean canEdit() {
    return !isSent() && !view.caseView().caller().closed() && (owner || view.lead());
  }

  public boolean canCloseRequests() {
    return canEdit() && view.caseView().caller().inBusinessUnit();
  }

  public boolean canSend() {
    return canEdit() && (owner || view.caseView().caller().inBusinessUnit());
  }

  /** Returns why the reader cannot send it now; nothing if they can. */
  List<Reason> obstacles() {
    if (isSent()) {
      return List.of(Reason.integrity("review", "This report has already been sent."));
    }
    if (!canSend()) {
      return List.of(
          view.caseView().caller().closed()
              ? Caller.CLOSED
              : Reason.authority(
                  "Only "
                      + step.step().owner().displayText()
                      + " or the business unit can send this report."));
    }
    List<Reason> reasons = new ArrayList<>(step.waitsFor());
    if (view.caseView().challenges().stream()
        .map(VisibleChallenge::challenge)
        .anyMatch(
            challenge ->
                challenge.isOpen() && challenge.concerns(view.review().review(), step.step()))) {
      reasons.add(
          Reason.integrity(
              "challenge", "Answer the scrutineer’s challenge before you send the report."));
    }
    for (Section section : sections) {
      List<SectionGap> unprintable = section.printGaps();
      reasons.addAll(PrintGaps.refusal(section.id(), section.template().name(), unprintable));
      section.gaps().stream()
          .filter(gap -> gap.blocking() && !unprintable.contains(gap))
          .forEach(
              gap -> reasons.add(Reason.input(section.id(), Sentence.withFullStop(gap.text()))));
    }
    return reasons;
  }

  /** Returns what its sections say in answer to the step's own questions. */
  Map<String, Value> answers() {
    Map<String, Value> answers = new HashMap<>();
    for (Section section : sections) {
      section
          .template()
          .question()
          .ifPresent(
              question ->
                  AuditFields.put(answers, question.field().id(), section.content().asAnswer()));
    }
    return answers;
  }

  GeneratedPaper toPaper(Letterhead letterhead, boolean draft) {
    List<Passage> passages = new ArrayList<>();
    for (SectionedDocument.Section section : printed(draft)) {
      boolean summary = section.id().equals(AuditReportTemplate.SUMMARY);
      passages.add(new Passage.Chapter(section.heading(), !summary));
      passages.addAll(section.passages());
      if (summary) {
        passages.add(new Passage.Contents());
      }
    }
    LocalDate day =
        step.met()
            .filter(met -> isSent())
            .map(EventTime::day)
            .orElse(LondonTime.dayOf(view.caseView().assessment().about()));
    String subtitle =
        "%s · %s\n%s: what we found, and what should change"
            .formatted(template.name(), Sentence.day(day), view.review().type().name());
    String header = letterhead.organisation() + ": " + Sentence.uncapitalise(template.name());
    String marking = view.audit().rules().hasSubjects() ? SectionedDocument.SENSITIVE : "OFFICIAL";
    return SectionedDocument.paper(title, passages, marking, template.name(), draft, letterhead)
        .styled(ReportStyle.fullWidth(subtitle, header));
  }
}
