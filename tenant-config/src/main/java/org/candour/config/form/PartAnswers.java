package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.form.Blank.Kind;

/** Validates a submission of a policy section's form. */
record PartAnswers(PartForm form, Sent sent) {
  static final String NO_NAME = "Enter a name with letters in it";

  /**
   * Returns errors for missing values and options that were not offered and, on the other fields,
   * for values that would make the policy invalid.
   */
  List<Wrong> wrong() {
    List<Wrong> wrong = new ArrayList<>();
    form.rule().map(its -> its.sent(sent).wrong(sent)).ifPresent(wrong::addAll);
    wrong(form.blanks(), wrong);
    List<Wrong> own =
        form.rule().map(its -> new OwnDocument(form.text(), sent).wrong()).orElse(List.of());
    wrong.addAll(own);
    if (own.isEmpty()) { // The edited policy cannot be built without a valid source document.
      Set<String> known = wrong.stream().map(Wrong::name).collect(Collectors.toSet());
      boolean unruled = known.stream().anyMatch(PartAnswers::isOfRule);
      Misfit.wrong(form, sent).stream()
          .filter(one -> !known.contains(one.name()) && !(unruled && isOfRule(one.name())))
          .forEach(wrong::add);
    }
    return wrong;
  }

  private static boolean isOfRule(String field) {
    return field.startsWith("rule-");
  }

  private void wrong(List<Blank> some, List<Wrong> wrong) {
    for (Blank blank : some) {
      if (blank.kind() == Kind.WHICH) {
        form.chosen(blank, sent)
            .ifPresentOrElse(
                branch -> wrong(branch.blanks(), wrong),
                () -> {
                  if (blank.first()
                      || blank
                          .needed()) { // The other choices are collapsed under "More" and are
                                       // optional.
                    wrong.add(new Wrong(blank.name(), "Choose one: " + blank.label()));
                  }
                });
      } else if (blank.needed()
          && !blank.kind().apart()
          && Replies.read(blank, sent, Optional.empty()).isEmpty()) {
        wrong.add(new Wrong(blank.name(), "Answer this: " + blank.label()));
      } else if (blank.key().equals("name") && isNoName(sent.text(blank.name()))) {
        wrong.add(new Wrong(blank.name(), NO_NAME));
      } else if (isStrange(blank)) {
        wrong.add(new Wrong(blank.name(), Misfit.CHOOSE));
      }
    }
  }

  /** Returns whether the text is non-empty but has no letter or digit. */
  static boolean isNoName(String said) {
    return !said.isEmpty() && said.codePoints().noneMatch(Character::isLetterOrDigit);
  }

  /** Returns whether a submitted reference is neither an offered option nor the current value. */
  private boolean isStrange(Blank blank) {
    if (blank.kind() != Kind.NAME && blank.kind() != Kind.NAMES) {
      return false;
    }
    List<String> known =
        Stream.concat(
                form.text().lexicon().picks(blank.names(), form.at(), form.value()).stream()
                    .map(Pick::value),
                Optional.ofNullable(form.value().get(blank.key())).stream()
                    .flatMap(its -> Replies.shown(blank, its).stream()))
            .toList();
    return sent.all(blank.name()).stream().anyMatch(one -> !one.isBlank() && !known.contains(one));
  }
}
