package org.candour.deploy.journey;

import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/** One person's work on one case: the page that they are on, and how they get to the next. */
final class Visit {
  private static final int MOST_PAGES = 80;
  private static final int MOST_PRESSES = 3;

  private static final String CHAIR = "Chair:";

  private final Browser browser;
  private FormFiller filler;
  private final Effort effort;
  private final Optional<OptionalControls> optional;
  private Page page;
  private Predicate<Page> done = any -> false;

  Visit(
      Browser browser,
      URI start,
      FormFiller filler,
      Effort effort,
      Optional<OptionalControls> optional) {
    this.browser = browser;
    this.filler = filler;
    this.effort = effort;
    this.optional = optional;
    page = browser.open(start);
    effort.page("start", 0, page);
  }

  Page page() {
    return page;
  }

  Browser browser() {
    return browser;
  }

  FormFiller filler() {
    return filler;
  }

  void tell(Story story) {
    filler = new FormFiller(story, filler.clock(), filler.outsider(), filler.thorough());
  }

  void follow(Element link) {
    page = browser.use(link);
    effort.page("“" + link.ownText() + "”", 0, page);
  }

  void follow(String words) {
    follow(
        page.link(words)
            .orElseThrow(() -> new AssertionError("No link “" + words + "” on " + page)));
  }

  /**
   * Fills in forms and presses green buttons until the work is done.
   *
   * @param used the words of the buttons that have been pressed for this task, on any visit
   */
  void work(String task, Set<String> used, Predicate<Page> finished) {
    done = finished;
    Map<String, Integer> pressed = new HashMap<>();
    for (int turn = 0; turn < MOST_PAGES; turn++) {
      if (turn > 0
          && page.confirms()
          && waysOn(task, used).findAny().isEmpty()
          && !isPartWayThroughList(used)) {
        return;
      }
      Element button =
          preliminaries()
              .filter(way -> !used.contains(way.tagName() + way.text()))
              .findFirst()
              .or(
                  () ->
                      waysOn(task, used)
                          .filter(way -> pressed.getOrDefault(key(way), 0) < MOST_PRESSES)
                          .min(Comparator.comparing(way -> pressed.getOrDefault(key(way), 0) / 2)))
              .orElseThrow(() -> new AssertionError("The journey cannot go on from " + page));
      Optional<Page> detour = optional.flatMap(controls -> controls.tryOne(this, button));
      if (detour.isPresent()) {
        page = detour.get();
        effort.page("an optional control", 0, page);
      } else {
        if (pressed.merge(key(button), 1, Integer::sum) > 1 && button.is("button")) {
          filler.elaborate(Form.of(button));
        }
        used.add(button.tagName() + button.text());
        press(button);
      }
      if (isDone() && !isPartWayThroughList(used)) {
        return;
      }
    }
    throw new AssertionError("The work never ends. It has reached " + page);
  }

  boolean isDone() {
    return done.test(page);
  }

  /** Whether they have used a link that each item of a list has, and other items still have it. */
  private boolean isPartWayThroughList(Set<String> used) {
    List<String> begun =
        filler.story().first().stream()
            .filter(words -> used.stream().anyMatch(way -> way.matches("a" + words)))
            .toList();
    return named(begun).anyMatch(way -> !used.contains(way.tagName() + way.text()));
  }

  /** Returns the buttons to press once, before the green one. A file has a button of its own. */
  private Stream<Element> preliminaries() {
    return Stream.concat(
        named(filler.story().first())
            .filter(way -> way.closest(".govuk-inset-text:not(.cd-inset--attention)") == null),
        page.shown("form[enctype]:has(input[type=file]) button.govuk-button--secondary").stream()
            .filter(
                button ->
                    Form.of(button).questions().stream()
                        .anyMatch(one -> one.kind() == Question.Kind.FILE && !one.optional())));
  }

  /**
   * Without a green button, people look for words like those of their task. They add one of
   * anything.
   */
  private Stream<Element> waysOn(String task, Set<String> used) {
    return Stream.of(
            page.greenButtons().stream().filter(way -> way.is("button")),
            named(filler.story().otherwise())
                .sorted(Comparator.comparingLong(way -> -sharedWords(task, way.text()))),
            page.greenButtons().stream().filter(way -> way.is("a")))
        .flatMap(Function.identity())
        .filter(
            way ->
                !way.text().matches("(Add|Arrange) .*")
                    || !used.contains(way.tagName() + way.text()));
  }

  private Stream<Element> named(List<String> patterns) {
    List<Element> ways = page.shown("button, a[href]");
    return patterns.stream()
        .flatMap(words -> ways.stream().filter(way -> way.text().matches(words)));
  }

  private static long sharedWords(String task, String words) {
    return Stream.of(task.split(" ", -1))
        .filter(word -> word.length() > 4 && words.contains(word.substring(1, 5)))
        .count();
  }

  private String key(Element button) {
    return page.url().getPath() + page.url().getQuery() + page.headings() + button.text();
  }

  private void press(Element button) {
    if (button.is("a")) {
      follow(button);
      return;
    }
    Sent sent = send(button);
    page = sent.next();
    effort.page("[" + button.text() + "]", sent.answers().size(), page);
    if (!sent.answers().isEmpty()) {
      effort.note(String.join("; ", sent.answers()));
    }
  }

  /** The labels of the questions that were answered, and the page that followed. */
  record Sent(List<String> answers, Page next) {}

  /**
   * Fills in a button's form and sends it. A person would see that they must tick a box, so being
   * told of a blank answer costs no page. To be told that an answer is wrong is a failure.
   */
  Sent send(Element button) {
    List<String> answers = new ArrayList<>(filler.fill(Form.of(button)));
    Page next = browser.use(button);
    while (next.hasErrors()) {
      if (button.is(".govuk-button--secondary") && button.text().startsWith("Add ")) {
        throw new AssertionError("“" + button.text() + "” is refused: " + next);
      }
      Page refusal = next;
      Element again =
          refusal.shown("button").stream()
              .filter(other -> other.text().equals(button.text()))
              .findFirst()
              .orElseThrow(() -> new AssertionError("A valid answer is refused: " + refusal));
      if (refusal.errors().contains("cannot chair") && !answers.contains(CHAIR)) {
        // A real panel knows its chair. These people learn it from the refusal.
        Form.of(again).questions().stream()
            .filter(one -> one.label().startsWith(CHAIR))
            .forEach(
                one ->
                    one.options().stream()
                        .filter(option -> !option.hasAttr("checked"))
                        .findFirst()
                        .ifPresent(one::choose));
        answers.removeIf(label -> label.startsWith(CHAIR));
        answers.add(CHAIR);
        next = browser.use(again);
        continue;
      }
      List<Question> blank = blanksToFill(refusal, Form.of(again));
      if (blank.isEmpty() || blank.stream().anyMatch(one -> answers.contains(one.label()))) {
        throw new AssertionError("A valid answer is refused: " + refusal);
      }
      for (Question question : blank) {
        filler.answer(question);
        answers.add(question.label());
      }
      next = browser.use(again);
    }
    return new Sent(answers, next);
  }

  /** Returns the blanks that the errors name, and those that the story has an answer for. */
  private List<Question> blanksToFill(Page refusal, Form form) {
    List<Question> questions = form.questions();
    return Stream.concat(
            refusal.html().select(".govuk-error-summary a[href^=#]").stream()
                .flatMap(
                    link ->
                        questions.stream()
                            .filter(one -> one.isTargetOf(link.attr("href").substring(1)))
                            .limit(1)),
            questions.stream().filter(filler::isTold))
        .filter(question -> question.answer().isEmpty())
        .distinct()
        .toList();
  }
}
