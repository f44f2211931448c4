package org.candour.deploy.journey;

import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.domain.time.LondonTime;
import org.jsoup.nodes.Element;

/**
 * Gives valid answers to a form's questions, from their labels and the case's story.
 *
 * @param thorough whether to fill in optional boxes too
 */
record FormFiller(Story story, InstantSource clock, Supplier<String> outsider, boolean thorough) {

  private static final String SKIP = "skip";
  private static final int GENERATION = 25;
  private static final AtomicInteger NAMES = new AtomicInteger();
  private static final List<String> SYLLABLES =
      List.of("bar", "cov", "dil", "fen", "gur", "hal", "jex", "kim", "lod", "mur", "nap", "quin");

  /**
   * Answers what is required and still blank, and what the story speaks of. Returns their labels.
   */
  List<String> fill(Form form) {
    List<String> filled = new ArrayList<>();
    for (Question question : form.questions()) {
      if (isWanted(question)
          && !question.isUnnecessary()
          && (question.answer().isEmpty() || isChoice(question))) {
        String before = question.answer();
        answer(question);
        if (!before.equals(question.answer())) {
          filled.add(question.label());
        }
      }
    }
    return filled;
  }

  /** Adds to each long answer, for a page that has asked for more than it was given. */
  void elaborate(Form form) {
    form.questions().stream()
        .map(Question::first)
        .filter(box -> box.is("textarea") && !box.val().isEmpty())
        .forEach(box -> box.val(box.wholeText() + "\n\nThese are the author's own words."));
  }

  private boolean isWanted(Question question) {
    if (story.answerTo(question.label()).isPresent()) {
      return isTold(question);
    }
    return question.optional()
        ? thorough && question.kind() == Question.Kind.TEXT
        : question.kind() != Question.Kind.CHECKBOXES;
  }

  boolean isTold(Question question) {
    return story.answerTo(question.label()).filter(words -> !words.equals(SKIP)).isPresent()
        && !question.isUnnecessary();
  }

  private static boolean isChoice(Question question) {
    return question.kind() == Question.Kind.RADIOS || question.kind() == Question.Kind.SELECT;
  }

  void answer(Question question) {
    Optional<String> told = story.answerTo(question.label()).filter(words -> !words.equals(SKIP));
    switch (question.kind()) {
      case RADIOS, SELECT, CHECKBOXES -> choose(question, told);
      case DATE -> enterDate(question, told.orElse("0"));
      case FILE -> question.first().val(InventedFile.NAME);
      case TEXT -> question.first().val(text(question, told.orElse("")));
    }
  }

  /** Takes the option that the story names, or else the one already chosen, or else the first. */
  private void choose(Question question, Optional<String> told) {
    if (told.equals(Optional.of("last"))) {
      question.choose(question.options().get(question.options().size() - 1));
      return;
    }
    if (told.equals(Optional.of("all"))) {
      question.options().forEach(question::choose);
      return;
    }
    Stream.concat(told.stream(), story.choices().stream())
        .flatMap(words -> question.options().stream().filter(option -> says(option, words)))
        .findFirst()
        .or(
            () ->
                question.options().stream()
                    .filter(option -> question.answer().isEmpty())
                    .findFirst())
        .ifPresent(question::choose);
  }

  private static boolean says(Element option, String words) {
    return Question.labelOf(option).matches("(" + words + ")");
  }

  private void enterDate(Question question, String told) {
    LocalDate today = LondonTime.dayOf(clock.instant());
    LocalDate day =
        told.equals("birth")
            ? today.minusYears(ageFor(question)).minusMonths(2)
            : today.plusDays(Integer.parseInt(told.split(" at ", -1)[0]));
    List<Element> parts = question.controls();
    parts.get(0).val(Integer.toString(day.getDayOfMonth()));
    parts.get(1).val(Integer.toString(day.getMonthValue()));
    parts.get(2).val(Integer.toString(day.getYear()));
    if (parts.size() > 3 && told.contains(" at ")) {
      parts.get(3).val(told.substring(told.indexOf(" at ") + 4));
    }
  }

  /** A relative is a generation older than the subject, because a child is owed no contact. */
  private int ageFor(Question birth) {
    boolean ofRelative =
        Form.of(birth.first()).questions().stream()
            .anyMatch(question -> question.label().equals("Relationship"));
    // A second subject is asked their relationship too.
    boolean ofSubject = birth.first().root().select("h1").text().contains("Who is it about?");
    return story.age() + (ofRelative && !ofSubject ? GENERATION : 0);
  }

  private String text(Question question, String told) {
    Element box = question.first();
    return switch (told) {
      case "an outsider" -> outsider.get();
      case "", "any" -> {
        if (box.is("[type=email]")) {
          yield "someone@example.org";
        }
        if (box.is("[type=tel]")) {
          yield "01632 960 123";
        }
        if (box.is("[type=url]")) {
          yield "https://www.example.org/invented";
        }
        if (box.is("[inputmode=numeric], [inputmode=decimal]")) {
          yield "2";
        }
        // An answer may be taken for a name or an address, so none is repeated.
        yield box.is("textarea") ? "Invented " + word(NAMES.incrementAndGet()) + "." : newName();
      }
      default -> told;
    };
  }

  /** Returns a name that is unlike any before it, so that no two cases seem to share a person. */
  private static String newName() {
    int number = NAMES.incrementAndGet();
    return "Y" + word(number * 7L) + " Z" + word(number * 1_009L);
  }

  private static String word(long number) {
    StringBuilder word = new StringBuilder("e");
    for (long left = number; word.length() < 13; left /= SYLLABLES.size()) {
      word.append(SYLLABLES.get((int) (left % SYLLABLES.size())));
    }
    return word.toString();
  }
}
