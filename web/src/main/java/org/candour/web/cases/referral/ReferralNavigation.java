package org.candour.web.cases.referral;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.web.cases.referral.ReferralStep.Kind;

/**
 * Decides where the buttons of a referral's pages lead. Each result is relative to the draft's URL.
 *
 * @param outline has the answers, including those of the page that is being left
 * @param changing whether the referrer came from the check page, and so returns to it
 */
record ReferralNavigation(ReferralOutline outline, boolean changing, Instant now) {
  static final String CHECK = "check";
  static final String DELETE = "delete";

  /** The value of the parameter {@code stage} on the pages that return to the check page. */
  static final String CHANGE = "change";

  static String link(ReferralStep step, boolean changing) {
    return step.slug() + (changing ? "?stage=" + CHANGE : "");
  }

  static String linkWithErrors(ReferralStep step, boolean changing) {
    return link(step, changing) + (changing ? "&" : "?") + "errors=true";
  }

  /** Returns the page that a button leads to; empty for Back on the first page. */
  Optional<String> follow(String button, ReferralStep step) {
    if (needsValidAnswers(button, step) && !outline.errors(step, now).isEmpty()) {
      return Optional.of(linkWithErrors(step, changing));
    }
    return button.equals("back") ? before(step) : Optional.of(onward(button, step));
  }

  /** Adding another finishes a person or entry. On the family's page, it is the way to answer. */
  private static boolean needsValidAnswers(String button, ReferralStep step) {
    return switch (button) {
      case "", "next" -> true;
      case "add" -> step.kind() != Kind.FAMILY;
      default -> false;
    };
  }

  private String onward(String button, ReferralStep step) {
    return switch (button) {
      case "", "next" -> changing ? stillNeeded(step) : after(step);
      case "add" -> link(another(step).orElseGet(() -> outline.parent(step)), changing);
      case "remove" -> link(outline.parent(step), changing);
      case DELETE -> DELETE;
      default -> link(ReferralStep.parse(button).orElse(step), changing);
    };
  }

  private Optional<ReferralStep> another(ReferralStep step) {
    return step.kind() == Kind.ENTRY
        ? outline.list(step).flatMap(list -> list.newEntry(outline.data()))
        : outline.newPerson(step.kind() == Kind.PEOPLE ? Kind.PEOPLE : Kind.RELATIVE);
  }

  private String after(ReferralStep step) {
    if (step.kind() == Kind.FILES) {
      return CHECK;
    }
    // A person's page has its own button for adding another.
    return step.isOnMainPath() || step.kind() == Kind.PEOPLE || step.kind() == Kind.RELATIVE
        ? along(outline.parent(step), 1).orElse(CHECK)
        : outline.parent(step).slug();
  }

  private Optional<String> before(ReferralStep step) {
    if (step.kind() == Kind.FILES || (changing && step.isOnMainPath())) {
      return Optional.of(CHECK);
    }
    return step.isOnMainPath()
        ? along(step, -1)
        : Optional.of(link(outline.parent(step), changing));
  }

  private Optional<String> along(ReferralStep step, int distance) {
    List<ReferralStep> path = outline.mainPath();
    int index = path.indexOf(step) + distance;
    return index >= 0 && index < path.size()
        ? Optional.of(path.get(index).slug())
        : Optional.empty();
  }

  /** Returns the first page that a change has left unanswered or wrong, or else the check page. */
  private String stillNeeded(ReferralStep changed) {
    Stream<String> wrong =
        outline.errors(now).stream()
            .flatMap(error -> outline.stepOf(error.control()).stream())
            .map(step -> linkWithErrors(step, true));
    return Stream.concat(unseen(changed).map(step -> link(step, true)), wrong)
        .findFirst()
        .orElse(CHECK);
  }

  /** A subject who has just been added has a page of their own under "What happened". */
  private Stream<ReferralStep> unseen(ReferralStep changed) {
    boolean followsAnother = changed.kind() == Kind.HAPPENED && changed.number() > 0;
    if (changed.kind() != Kind.PEOPLE && !followsAnother) {
      return Stream.empty();
    }
    int last = followsAnother ? changed.number() : 0;
    return outline.mainPath().stream()
        .filter(step -> step.kind() == Kind.HAPPENED && step.number() > last)
        .filter(step -> !outline.hasAnswers(step));
  }
}
