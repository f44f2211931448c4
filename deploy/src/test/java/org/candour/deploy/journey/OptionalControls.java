package org.candour.deploy.journey;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jsoup.nodes.Element;

/**
 * Uses each optional control of each kind of form once, and fails if it does not do its job. A
 * control is optional if it is a button other than the green one, or a link back.
 */
final class OptionalControls {
  private final Set<String> tried = new TreeSet<>();

  /** What is added is removed, and then added once more so that it stays. */
  private final Set<String> again = new HashSet<>();

  /**
   * Tries one control that goes with this green button, if any is left.
   *
   * @return the page on which the work goes on
   */
  Optional<Page> tryOne(Visit visit, Element green) {
    Page page = visit.page();
    page.unfold("Add ");
    return page
        .shown(
            "button:not(.govuk-button--warning), a.govuk-back-link, .cd-bar a:matchesOwn(^Change$)")
        .stream()
        // The case's banner is on every page, and is no part of the form.
        .filter(control -> control.closest(".cd-identity") == null)
        // Recording an interest closes the case to a member for good, so the journey could not go
        // on.
        .filter(control -> !control.is("[name=do][value=interest]"))
        .filter(control -> !page.greenButtons().contains(control))
        .filter(
            control ->
                control.is("a")
                    || (isSubmit(control)
                        && green.is("button")
                        && Form.of(control).equals(Form.of(green))))
        // Add goes first, because the answers that another button saves could hide its fault.
        .sorted(Comparator.comparing(control -> !verb(control).equals("Add")))
        .filter(control -> tried.add(key(page, control)))
        .findFirst()
        .map(control -> use(visit, page, control));
  }

  private static boolean isSubmit(Element button) {
    return !button.attr("type").equals("button");
  }

  /**
   * Names a control so that it is tried once. Every agency has the same return form. A policy
   * decides what a form can add, but the other controls are alike in every referral and in every
   * section of a report.
   */
  private static String key(Page page, Element control) {
    String form =
        page.url().getPath().replaceFirst("^/p/[^/]+", "").replaceFirst("/return/[^/]+", "/return");
    if (!List.of("Add", "Remove").contains(verb(control))) {
      form =
          form.replaceFirst("^/public/[^/]+", "/public")
              .replaceFirst("/(refer|sections)/[^/]+", "/$1");
    }
    return form.replaceAll("[^/]*[0-9][^/]*", "*")
        + " "
        + (control.text().matches("[0-9]+\\. .*")
            ? "1."
            : control.ownText().replaceAll("[0-9]+", "1"));
  }

  private static String verb(Element control) {
    return control.text().split(" ", -1)[0].replaceAll("[0-9]+", "1");
  }

  private Page use(Visit visit, Page before, Element control) {

    if (control.is("a") && verb(control).equals("Change")) {
      return change(visit, before, control, visit.browser().use(control));
    }
    if (control.is("a")) {
      require(
          !visit.browser().use(control).isAt(before.url()), control, "stays on its page", before);
      return before;
    }
    Form form = Form.of(control);
    if (verb(control).equals("Upload")) {
      form.questions().stream()
          .filter(one -> one.kind() == Question.Kind.FILE)
          .forEach(visit.filler()::answer);
    }
    visit.filler().fill(form);
    // Text of several lines was put there by the page, which may take it back.
    List<String> typed = typedIn(form).stream().filter(text -> !text.contains("\n")).toList();
    Page after =
        verb(control).equals("Add") ? visit.browser().use(control) : visit.send(control).next();
    require(!after.hasErrors(), control, "is refused", after);
    require(!after.main().html().equals(before.main().html()), control, "does nothing", after);
    switch (purpose(control, before, after)) {
      case "Add" -> require(asksOrShowsMore(before, after), control, "adds nothing", after);
      case "Upload" ->
          require(after.main().text().contains(InventedFile.NAME), control, "keeps no file", after);
      case "Remove" -> {
        require(!after.main().text().contains(control.text()), control, "removes nothing", after);
        tried.removeIf(key -> key.contains(" Add") && again.add(key));
      }
      case "Change" -> after = change(visit, before, control, after);
      default -> {
        // It saves, or leads to another page, and the person comes back unless the task is done.
        after =
            after.isAt(before.url()) || visit.isDone() ? after : visit.browser().open(before.url());
        // What was typed is still in the form, or has been added to a list on the page.
        String kept = String.join("\n", typedIn(after)) + wordsOf(after);
        require(
            visit.isDone() || typed.stream().allMatch(kept::contains),
            control,
            "loses " + typed,
            after);
      }
    }
    return after;
  }

  /** A button that adds something on another tab only leads there. */
  private static String purpose(Element control, Page before, Page after) {
    if (control.text().matches("(?i)(.* )?add .*")) {
      return after.isWithin(before.url().resolve(".")) ? "Add" : "Open";
    }
    return verb(control);
  }

  /** A change opens the answers as they were, and saving it returns to the check page. */
  private static Page change(Visit visit, Page check, Element control, Page form) {
    Element save =
        form.greenButtons().stream()
            .findFirst()
            .orElseThrow(() -> new AssertionError("Change leads to no form: " + form));
    if (!check.heading().startsWith("Check")) {
      return form;
    }
    Visit.Sent sent = visit.send(save);
    require(
        sent.next().heading().equals(check.heading()),
        control,
        "does not return to the check page",
        sent.next());
    return sent.next();
  }

  private static boolean asksOrShowsMore(Page before, Page after) {
    return !after.isAt(before.url()) || !wordsOf(after).equals(wordsOf(before));
  }

  private static String wordsOf(Page page) {
    Element main = page.main().clone();
    main.select("textarea").remove();
    return main.text();
  }

  private static List<String> typedIn(Page page) {
    return page.shown("form").stream().flatMap(form -> typedIn(new Form(form)).stream()).toList();
  }

  private static List<String> typedIn(Form form) {
    return form.questions().stream()
        .filter(question -> question.kind() == Question.Kind.TEXT && !question.answer().isEmpty())
        .map(Question::answer)
        .toList();
  }

  private static void require(boolean holds, Element control, String fault, Page page) {
    if (!holds) {
      throw new AssertionError("“" + control.text() + "” " + fault + ": " + page);
    }
  }
}
