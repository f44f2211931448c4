package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.papers.AnswerLayout;
import org.candour.application.common.sections.ReportText;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.reports.Attribution;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.engine.reports.ReviewAnswer;

/** Reads a section's boxes as the parts that its paper prints, and dates those that are copies. */
record NarrativeReader(ReportMaterial material, ReportSection section) {

  /** Returns its statements, its own text, and then the answers to its questions. */
  List<NarrativePart> parts() {
    AuthorsWords authors = new AuthorsWords(material, section.template());
    List<NarrativePart> parts = new ArrayList<>(statements());
    parts.addAll(material.isPlain() ? authors.placed(text()) : text());
    parts.addAll(answers());
    return material.isPlain() ? authors.marked(parts) : parts;
  }

  /** Returns its statements about the present, each as copied or as the author has updated it. */
  private List<NarrativePart> statements() {
    List<NarrativePart> parts = new ArrayList<>();
    for (ReviewAnswer answer :
        material.record().answers().statementsIn(section.template(), material.template())) {
      ReportBox box = section.boxes().find(ReportBoxIds.ofStatement(answer)).orElseThrow();
      Optional<Field> question = Optional.of(answer.field());
      if (!box.text().isEmpty()) {
        parts.add(
            box.isCopy(box.text())
                ? part(question, new SourcedText(box.text(), Optional.of(answer), false, false))
                : NarrativePart.own(
                    question,
                    "As at "
                        + savedOn(ReportBoxIds.ofStatement(answer))
                        + (material.isPlain() ? "\n" + AuthorsWords.UPDATED : ""),
                    ReportText.markdown(box.text()).passages()));
      }
    }
    return parts;
  }

  private List<NarrativePart> text() {
    Map<ReviewAnswer, String> drafted = material.texts().subheadings(section.template());
    List<NarrativePart> parts = new ArrayList<>();
    for (SourcedText text : read(section.boxes().text().asMarkdown(), drafted)) {
      parts.add(
          part(text.source().filter(answer -> !text.quoted()).map(ReviewAnswer::field), text));
    }
    return parts;
  }

  /** A statement about the present can be replaced altogether, and is then marked as updated. */
  private List<SourcedText> read(String markdown, Map<ReviewAnswer, String> drafted) {
    return material
        .copies()
        .read(
            markdown,
            drafted,
            answer ->
                !material.isPlain()
                    || answer.isAboutPresent()
                    || material.layout().isAboutThePresent(answer.field()));
  }

  private List<NarrativePart> answers() {
    Map<ReviewAnswer, String> drafted = material.texts().subheadings(section.template());
    List<NarrativePart> parts = new ArrayList<>();
    for (ReportQuestion question : section.questions()) {
      if (repeatsANo(question)) {
        continue;
      }
      Optional<Field> field =
          material
              .record()
              .review()
              .type()
              .questions()
              .filter(asked -> asked.id().equals(question.id()))
              .findFirst();
      Map<ReviewAnswer, String> sources = new LinkedHashMap<>(drafted);
      sources.keySet().removeIf(answer -> !question.sources().contains(answer.field().id()));
      for (SourcedText text : read(section.shownAnswer(question), sources)) {
        parts.add(
            part(
                text.source().map(ReviewAnswer::field).filter(this::isAccount).or(() -> field),
                text));
      }
    }
    return parts;
  }

  /**
   * Whether its answer is a bare “none”, and the one yes or no that the policy drafts it from has
   * already said No. What the policy asks for on page 1 is always printed.
   */
  private boolean repeatsANo(ReportQuestion question) {
    return material.isPlain()
        && !SuggestedRecommendations.isSomething(section.shownAnswer(question).strip())
        && !material.template().summary().contains(question.id())
        && question.sources().stream()
            .flatMap(id -> material.record().answers().to(id, material.template()))
            .filter(answer -> answer.field().kind() == FieldKind.YES_NO)
            .map(answer -> answer.value().open())
            .toList()
            .equals(List.of(new Value.YesNo(false)));
  }

  private boolean isAccount(Field question) {
    return material.means(question, Meaning.ACCOUNT);
  }

  /** A bare “none” is printed as a sentence. */
  private NarrativePart part(Optional<Field> question, SourcedText text) {
    NarrativePart part = asWritten(question, text);
    return material.isPlain() && !SuggestedRecommendations.isSomething(text.markdown())
        ? part.withPassages(
            List.of(new Passage.Words(Sentence.withFullStop(Sentence.capitalise(text.markdown())))))
        : part;
  }

  private NarrativePart asWritten(Optional<Field> question, SourcedText text) {
    if (text.source().isEmpty()) {
      return NarrativePart.own(question, "", text.passages());
    }
    ReviewAnswer answer = text.source().get();
    Attribution source = material.record().answers().attribution(answer);
    AnswerLayout layout = material.layout();
    boolean present =
        answer.isAboutPresent()
            || layout.isAboutThePresent(answer.field())
            || question.filter(layout::isAboutThePresent).isPresent();
    String from = answer.fromAgency() ? "Return" : source.source();
    String date = LondonTime.shorten(source.date());

    JournalEntry edit = material.status().edits().get(section.id());
    // The source's date would be wrong for what the author has brought up to date.
    boolean updated = material.isPlain() && present && text.edited();
    boolean rewritten = material.isPlain() && !present && text.edited() && edit != null;
    List<String> note = new ArrayList<>();
    if (updated && edit != null) {
      note.add("As at " + day(edit));
    } else if (rewritten) {
      note.add(
          AuthorsWords.editedFrom(
              inSentence(answer, from), Optional.of(date).filter(any -> source.isDated())));
    } else if (present) {
      note.add(
          from
              + (source.isDated() ? ", as at " : ", ")
              + date
              + (material.record().isOvertaken(answer) ? ", before the death" : ""));
    } else if (text.quoted()
        || !(answer.fromAgency() || answer.origin() == ReviewAnswer.Origin.DECISION)) {
      note.add(from + ", " + date);
    } else if (material.isPlain() && isAskedAtSeveralSteps(answer)) {
      note.add(from);
    }
    if (text.edited() && edit != null && !rewritten) {
      note.add(updated ? AuthorsWords.UPDATED : AuthorsWords.editedOn(edit));
    } else if (present) {
      material
          .lastCheck(section.id())
          .filter(check -> check.sequence() > answer.sequence())
          .ifPresent(check -> note.add("Checked " + day(check)));
    }
    return new NarrativePart(
        question,
        answer.fromAgency() ? answer.source() : "",
        String.join("\n", note),
        text.source(),
        text.passages());
  }

  /** Words the name of a source to follow "from". A step's name is the policy's, so is quoted. */
  private String inSentence(ReviewAnswer answer, String name) {
    return switch (answer.origin()) {
      case AGENCY, FACT, REFERRAL, REFERRAL_NOTE -> "the " + Sentence.uncapitalise(name);
      case DECISION -> isAskedAtSeveralSteps(answer) ? "“" + name + "”" : "the decision";
      case OTHER_STEP -> "“" + name + "”";
    };
  }

  /** Several decisions' answers have the same label, so the margin says whose each is. */
  private boolean isAskedAtSeveralSteps(ReviewAnswer answer) {
    return answer.origin() == ReviewAnswer.Origin.DECISION
        && material.record().answers().to(answer.field().id(), material.template()).count() > 1;
  }

  /** A save that came after this version is no part of it. */
  private String savedOn(String box) {
    long lastEdit =
        material.status().edits().values().stream()
            .mapToLong(JournalEntry::sequence)
            .max()
            .orElse(0);
    return material.record().view().history().stream()
        .filter(
            entry ->
                entry.event() instanceof ReportEvent event
                    && event.review().equals(material.record().review().review()))
        .filter(entry -> entry.sequence() <= lastEdit)
        .filter(entry -> ReportBoxIds.savedBy(entry.event()).anyMatch(box::equals))
        .reduce((earlier, later) -> later)
        .map(NarrativeReader::day)
        .orElseThrow();
  }

  private static String day(JournalEntry entry) {
    return LondonTime.formatShort(LondonTime.dayOf(entry.metadata().recorded()));
  }
}
