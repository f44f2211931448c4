package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.sections.Markdown;
import org.candour.application.common.sections.ReportText;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.rule.Sentence;
import org.candour.engine.reports.Attribution;
import org.candour.engine.reports.ReportContent;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.ReviewAnswer;

/** Drafts the text of a report's sections from the narrative answers in the record. */
record SectionTextDrafter(ReviewRecord record, ReportTemplate template, ReportStatus status) {

  static final String INVOLVEMENT = "Each agency’s involvement:";

  /** What follows the source of an answer that a later death has overtaken. */
  static final String BEFORE_DEATH = ", before the death: ";

  /** Returns the answers that a section copies, each with the line drafted above it, if any. */
  Map<ReviewAnswer, String> subheadings(ReportTemplate.Section section) {
    List<ReviewAnswer> answers = record.answers().copiedInto(section, template);
    List<ReviewAnswer> copied = answers.stream().filter(this::isCopied).toList();
    Function<ReviewAnswer, String> subheading = subheadingAmong(copied, section);
    Map<ReviewAnswer, String> subheadings = new LinkedHashMap<>();
    for (ReviewAnswer answer : answers) {
      String words = subheading.apply(answer);
      subheadings.put(answer, words.isEmpty() ? "" : Markdown.subheading(words));
    }
    return subheadings;
  }

  ReportText text(ReportTemplate.Section section) {
    return new ReportText(
        source(section, answer -> isCopied(answer) && !isTabulated(section, answer)),
        ReportLayout.format(status));
  }

  /** The table of relatives replaces a referral's own list of them. */
  private boolean isTabulated(ReportTemplate.Section section, ReviewAnswer answer) {
    return status.hasSummaryPage()
        && answer.field().meaning() == Meaning.FAMILY
        && section.shows().contains(ReportTemplate.Listing.FAMILY)
        && record.family().members().size() > record.family().subjects().size();
  }

  /** Returns the part of a section's text that the answers to its questions do not replace. */
  ReportText besideAnswers(ReportTemplate.Section section) {
    return new ReportText(
        source(section, answer -> isCopied(answer) && appearsBesideAnswers(section, answer)),
        ReportLayout.format(status));
  }

  /**
   * Returns Markdown that answers a question, from the record's answers to those with these ids.
   */
  String answer(ReportTemplate.Section section, List<String> sources) {
    Map<String, ReviewAnswer> kept = new LinkedHashMap<>();
    sources.stream()
        .flatMap(id -> record.answers().to(id, template))
        .filter(answer -> answer.isNarrative() && isCopied(answer))
        .filter(answer -> !appearsBesideAnswers(section, answer))
        .forEach(answer -> add(answer, kept));
    return Markdown.escape(paragraphs(kept));
  }

  /** A statement about the present keeps its own question, unless the section asks the same. */
  private boolean appearsBesideAnswers(ReportTemplate.Section section, ReviewAnswer answer) {
    return ReportContent.appearsBesideAnswers(section, answer)
        || (status.hasSummaryPage()
            && answer.isAboutPresent()
            && !asks(section, answer.field().meaning()));
  }

  private boolean asks(ReportTemplate.Section section, Meaning meaning) {
    return record.review().type().steps().stream()
        .flatMap(step -> step.questions().stream())
        .filter(PathwayQuestion::isAnsweredInReport)
        .map(PathwayQuestion::field)
        .anyMatch(field -> section.answers().contains(field.id()) && field.meaning() == meaning);
  }

  /** A decision's “None” is a finding, but anyone else's adds nothing to a report. */
  private boolean isCopied(ReviewAnswer answer) {
    return !ReportLayout.isConcise(status)
        || answer.origin() == ReviewAnswer.Origin.DECISION
        || SuggestedRecommendations.isSomething(answer.text());
  }

  private String source(ReportTemplate.Section section, Predicate<ReviewAnswer> included) {
    List<ReviewAnswer> answers =
        record.answers().in(section, template).stream()
            .filter(included.and(ReviewAnswer::isNarrative))
            .toList();
    if (answers.size() == 1 && !answers.get(0).fromAgency() && section.shows().isEmpty()) {
      return headed("", cited(answers.get(0)));
    }
    return ReportLayout.of(status) == ReportLayout.QUESTIONS
        ? underQuestions(answers)
        : bySubject(section, included);
  }

  private String headed(String subheading, String words) {
    if (ReportLayout.format(status) == ReportText.Format.MARKDOWN) {
      return Markdown.headed(subheading, words);
    }
    return subheading.isEmpty() ? words : subheading + "\n" + words;
  }

  private String underQuestions(List<ReviewAnswer> answers) {
    return answers.stream()
        .map(answer -> headed(ReportText.subheading(label(answer, answers)), answer.text()))
        .collect(Collectors.joining("\n\n"));
  }

  /** Returns an answer's question, after its source if others could have answered it. */
  static String label(ReviewAnswer answer, List<ReviewAnswer> all) {
    boolean named =
        answer.fromAgency()
            || all.stream().filter(other -> other.field().id().equals(answer.field().id())).count()
                > 1;
    return (named ? answer.source() + ": " : "") + answer.field().label();
  }

  /** Gives each subject one subheading. Text that needs none comes first. */
  private String bySubject(ReportTemplate.Section section, Predicate<ReviewAnswer> included) {
    List<ReviewAnswer> answers = new ArrayList<>(record.answers().copiedInto(section, template));
    answers.removeIf(included.negate());
    if (section.shows().contains(ReportTemplate.Listing.AGENCIES)) {
      String listed = RecordedAnswers.absent(Contributions.inReport(record, template));
      answers.removeIf(
          answer ->
              Stream.of(listed, Contributions.asFormerly(listed))
                  .map(Sentence::withFullStop)
                  .anyMatch(Sentence.withFullStop(answer.text())::equalsIgnoreCase));
    }
    Function<ReviewAnswer, String> subheading = subheadingAmong(answers, section);
    Map<String, Map<String, ReviewAnswer>> subjects = new LinkedHashMap<>();
    subjects.put("", new LinkedHashMap<>());
    for (ReviewAnswer answer : answers) {
      add(
          answer,
          subjects.computeIfAbsent(subheading.apply(answer), subject -> new LinkedHashMap<>()));
    }
    return subjects.entrySet().stream()
        .filter(subject -> !subject.getValue().isEmpty())
        .map(subject -> headed(subject.getKey(), paragraphs(subject.getValue())).strip())
        .collect(Collectors.joining("\n\n"));
  }

  /**
   * A meeting often records the referral's account again, or adds to it.
   *
   * @param kept the answers so far, by their paragraphs
   */
  private static void add(ReviewAnswer answer, Map<String, ReviewAnswer> kept) {
    String paragraph = paragraph(answer);
    if (kept.keySet().stream().noneMatch(earlier -> earlier.startsWith(paragraph))) {
      kept.keySet().removeIf(paragraph::startsWith);
      kept.put(paragraph, answer);
    }
  }

  private String paragraphs(Map<String, ReviewAnswer> kept) {
    return kept.values().stream().map(this::cited).collect(Collectors.joining("\n\n"));
  }

  private static String paragraph(ReviewAnswer answer) {
    return answer.fromAgency() ? answer.source() + ": " + answer.text() : answer.text();
  }

  private String cited(ReviewAnswer answer) {
    if (ReportLayout.isConcise(status)) {
      Attribution source = record.answers().attribution(answer);
      return record.isOvertaken(answer)
          ? source.source() + BEFORE_DEATH + answer.text()
          : source.before(answer.text());
    }
    if (!ReportLayout.citesSources(status)) {
      return paragraph(answer);
    }
    Attribution attribution = record.answers().attribution(answer);
    // An agency's paragraph already starts with its name.
    return (answer.fromAgency() ? new Attribution("its return", attribution.date()) : attribution)
        .after(paragraph(answer));
  }

  /** Returns what gives an answer its subheading, in a section that has all these answers. */
  private Function<ReviewAnswer, String> subheadingAmong(
      List<ReviewAnswer> all, ReportTemplate.Section section) {
    Set<ReviewAnswer> involvement = Set.copyOf(record.answers().involvement(template));
    Set<Field> askedOfAgencies =
        all.stream()
            .filter(ReviewAnswer::fromAgency)
            .map(ReviewAnswer::field)
            .collect(Collectors.toSet());
    return answer -> subheading(answer, section, involvement, askedOfAgencies);
  }

  private static String subheading(
      ReviewAnswer answer,
      ReportTemplate.Section section,
      Set<ReviewAnswer> involvement,
      Set<Field> askedOfAgencies) {
    String question = answer.field().label();
    if (answer.field().meaning() == Meaning.REASONS
        && section.shows().contains(ReportTemplate.Listing.DECISION)) {
      return "Reasons:";
    }
    if (!answer.fromAgency()) {
      return question.replaceFirst("\\?$", "").equalsIgnoreCase(section.name())
          ? ""
          : ReportText.subheading(question);
    }
    if (involvement.contains(answer)) {
      return INVOLVEMENT;
    }
    boolean onlyQuestion = askedOfAgencies.stream().allMatch(answer.field()::equals);
    return onlyQuestion && !SuggestedRecommendations.mentionedIn(question)
        ? "What agencies reported:"
        : ReportText.subheading(question);
  }
}
