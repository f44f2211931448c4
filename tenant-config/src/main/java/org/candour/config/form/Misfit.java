package org.candour.config.form;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.FrameworkReader;
import org.candour.config.defect.Defect;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Edits;
import org.candour.config.part.OtherForm;
import org.candour.config.tree.Yaml;

/**
 * A submitted value that would make the policy invalid. Values are validated by applying them and
 * parsing the result, so a field accepts exactly what the framework language does.
 *
 * @param field the name of the form field
 * @param typed whether the value was typed rather than selected
 */
record Misfit(String field, boolean typed, Defect defect) {
  /** The error message for a value that was not among the options. */
  static final String CHOOSE = "Choose one of the answers";

  /** The form field for each key of a rule. */
  private static final Map<String, String> OF_RULES =
      Map.of(
          "rule", RuleForm.SAME,
          "says", RuleForm.SAYS,
          "cites", RuleForm.DOCUMENT,
          "level", RuleForm.LEVEL,
          "assumed", RuleForm.ASSUMED,
          "set aside by", RuleForm.ASIDE);

  /**
   * Kinds of error that concern a missing value or another place, rather than a submitted value.
   */
  private static final Set<Kind> NO_ANSWERS =
      Set.of(
          Kind.MISSING,
          Kind.NO_PARTS,
          Kind.QUORUM_NOT_SAID,
          Kind.OWNER_NOT_SAID,
          Kind.UNKNOWN_KEY,
          Kind.RULE_TWICE);

  private record Found(String path, Kind kind, List<String> arguments) {
    static Found of(Defect defect) {
      return new Found(defect.place().path(), defect.kind(), defect.arguments());
    }
  }

  /** Returns the errors that the submission would introduce into the policy. */
  static List<Misfit> all(PartForm form, Sent sent) {
    List<Edit> edits = form.edits(sent);
    if (edits.isEmpty()) {
      return List.of();
    }
    List<Defect> after = defects(Edits.on(form.text().yaml(), edits));
    if (after.isEmpty()) {
      return List.of();
    }
    Set<Found> before = new HashSet<>();
    defects(form.text().yaml()).forEach(defect -> before.add(Found.of(defect)));
    List<Misfit> all = new ArrayList<>();
    for (Defect defect : after) {
      if (!before.contains(Found.of(defect)) && !NO_ANSWERS.contains(defect.kind())) {
        at(form, sent, defect).ifPresent(all::add);
      }
    }
    return all;
  }

  private static List<Defect> defects(String yaml) {
    Defects unread = new Defects();
    return Yaml.tree(yaml.getBytes(StandardCharsets.UTF_8), unread)
        .map(tree -> new FrameworkReader().bare(tree).defects())
        .orElseGet(unread::all);
  }

  /** Converts informal input, such as "six", to the policy's notation if that makes it valid. */
  static Sent understood(PartForm form, Sent sent) {
    Map<String, String> meant = new HashMap<>();
    for (Misfit one : all(form, sent)) {
      String typed = sent.text(one.field());
      String other = OtherForm.count(typed);
      if (one.defect().kind() == Kind.BAD_VALUE && !other.equals(typed)) {
        meant.put(one.field(), other);
      }
    }
    if (meant.isEmpty()) {
      return sent;
    }
    Sent other = name -> meant.containsKey(name) ? List.of(meant.get(name)) : sent.all(name);
    all(form, other).forEach(still -> meant.remove(still.field()));
    return other;
  }

  /**
   * Returns the field errors. Invalid combinations are reported only if there are no other errors.
   */
  static List<Wrong> wrong(PartForm form, Sent sent) {
    List<Misfit> all = all(form, sent);
    List<Misfit> own =
        all.stream().filter(one -> one.defect().kind() != Kind.NOT_TOGETHER).toList();
    PlainChecks plain = PlainChecks.of(form.text());
    return (own.isEmpty() ? all : own).stream().map(one -> one.wrong(plain)).distinct().toList();
  }

  private Wrong wrong(PlainChecks plain) {
    return new Wrong(
        field,
        switch (defect.kind()) {
          case BAD_VALUE -> "Enter " + defect.arguments().get(1);
          case NOT_ONE_OF, WRONG_SHAPE, DANGLING, NOT_AN_ANSWER ->
              typed ? plain.says(defect) + " Enter another" : CHOOSE;
          default -> plain.says(defect);
        });
  }

  /** Maps a validation error to the form field for its location. */
  private static Optional<Misfit> at(PartForm form, Sent sent, Defect defect) {
    String path = defect.place().path();
    String last = Manuscript.last(path.replaceFirst("(\\[\\d+])+$", ""));
    if (OF_RULES.containsKey(last)) {
      return Optional.of(new Misfit(OF_RULES.get(last), false, defect));
    }
    return path.startsWith(form.at())
        ? blank(form, form.blanks(), sent, key(form, path, defect))
            .map(its -> new Misfit(its.name(), isTyped(its), defect))
        : Optional.empty();
  }

  private static boolean isTyped(Blank blank) {
    return blank.kind() == Blank.Kind.TEXT || blank.kind() == Blank.Kind.LINES;
  }

  /**
   * Returns the section key that an error concerns. An invalid combination names the key in its
   * arguments.
   */
  private static String key(PartForm form, String path, Defect defect) {
    return Grammar.steps(path.substring(form.at().length())).stream()
        .filter(step -> !step.isEmpty())
        .skip(form.adding() ? 1 : 0)
        .findFirst()
        .orElseGet(
            () ->
                defect.kind() == Kind.NOT_TOGETHER
                    ? defect.arguments().get(0).replaceFirst(":.*", "")
                    : form.alone());
  }

  private static Optional<Blank> blank(PartForm form, List<Blank> blanks, Sent sent, String key) {
    return blanks.stream()
        .flatMap(
            blank ->
                blank.kind() == Blank.Kind.WHICH
                    ? form
                        .chosen(blank, sent)
                        .flatMap(its -> blank(form, its.blanks(), sent, key))
                        .stream()
                    : Stream.of(blank).filter(its -> its.key().equals(key)))
        .filter(its -> !its.kind().apart())
        .findFirst();
  }
}
