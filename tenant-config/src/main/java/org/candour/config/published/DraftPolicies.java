package org.candour.config.published;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.casework.store.policy.PolicyText;
import org.candour.config.FrameworkReader;
import org.candour.config.Posted;
import org.candour.config.ReadFramework;
import org.candour.config.defect.Defect;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Layout;
import org.candour.config.example.Result;
import org.candour.config.form.Manuscript;
import org.candour.config.form.PlainChecks;
import org.candour.config.form.ReadDraft;
import org.candour.config.mending.ExampleFaults;
import org.candour.config.plain.PlainPolicy;
import org.candour.config.plain.PolicyChanges;
import org.candour.config.plain.Statement;
import org.candour.framework.Framework;
import org.candour.rule.Reason;

/**
 * Compares, validates and prepares the text of draft policies. A draft with errors can still be
 * rendered as sentences.
 */
public final class DraftPolicies {
  /** A date before the examples start, which by default is March 2026. */
  private static final LocalDate BEFORE_EXAMPLES = LocalDate.of(2026, 1, 1);

  /** The maximum number of changes in a summary. */
  private static final int FEW = 6;

  /** The keys that the service writes into a policy when it is submitted for approval. */
  private static final List<String> WRITTEN = List.of("version", "in force from", "changes");

  private DraftPolicies() {}

  /** Returns the sentences that differ between two texts; empty if either cannot be rendered. */
  public static List<ChangedSentence> between(String was, String is) {
    return changes(was, is).stream().map(DraftPolicies::sentence).toList();
  }

  /** Returns the changes from {@code base} to {@code text} that {@code later} changes again. */
  static List<ChangedSentence> undone(String base, String text, String later) {
    return both(changes(base, text), changes(text, later));
  }

  /**
   * Returns the changes from {@code base} to {@code text} where {@code later} also differs from
   * {@code base}.
   */
  static List<ChangedSentence> kept(String base, String text, String later) {
    return both(changes(base, text), changes(base, later));
  }

  /** Returns the changes in {@code others} that concern a sentence also changed in {@code some}. */
  private static List<ChangedSentence> both(
      List<PolicyChanges.Changed> some, List<PolicyChanges.Changed> others) {
    return others.stream()
        .filter(other -> some.stream().anyMatch(one -> one.isAboutTheSameAs(other)))
        .map(DraftPolicies::sentence)
        .toList();
  }

  private static List<PolicyChanges.Changed> changes(String was, String is) {
    if (was.equals(is)) {
      return List.of();
    }
    Optional<PlainPolicy> before = ReadDraft.policy(was, Posted.unknown());
    Optional<PlainPolicy> now = ReadDraft.policy(is, Posted.unknown());
    return before.isPresent() && now.isPresent()
        ? PolicyChanges.between(before.get(), now.get()).all()
        : List.of();
  }

  private static ChangedSentence sentence(PolicyChanges.Changed one) {
    return new ChangedSentence(one.title(), words(one, one.was()), words(one, one.is()));
  }

  /** Formats a sentence with its topic and the relevant list items. */
  private static String words(PolicyChanges.Changed one, List<String> lines) {
    return lines.isEmpty()
        ? ""
        : (one.topic().isEmpty() ? "" : one.topic() + ": ") + Statement.inOne(lines);
  }

  /**
   * Returns the reasons why a policy cannot be published: its validation errors or, if there are
   * none, the problems in its examples.
   *
   * @param before the previous text, which supplies the names of removed items
   */
  static List<Reason> against(PolicyText policy, String before, Posted posted, LocalDate since) {
    PlainChecks plain = PlainChecks.of(policy.text(), before);
    ReadFramework read = new FrameworkReader().read(bytes(policy.text()), posted);
    if (read.framework().isEmpty()) {
      return defects(read.defects(), policy.text(), plain, "");
    }
    ExampleFaults examples =
        ExampleFaults.of(held(read.framework().get(), since), read.examples(), policy);
    return Stream.concat(
            defects(examples.defects(), policy.examples(), plain, " of the examples").stream(),
            examples.failing().stream().map(result -> failing(result, plain)))
        .toList();
  }

  /** Backdates a draft to {@code since}, or to before the examples start if that is earlier. */
  public static Framework held(Framework draft, LocalDate since) {
    return draft.as(draft.version(), since.isAfter(BEFORE_EXAMPLES) ? BEFORE_EXAMPLES : since);
  }

  /** Returns the validation errors of a text, ignoring its separate examples. */
  static List<Reason> defects(String text, Posted posted) {
    ReadFramework read = new FrameworkReader().read(bytes(text), posted);
    return read.framework().isPresent()
        ? List.of()
        : defects(read.defects(), text, PlainChecks.of(text), "");
  }

  /**
   * Converts errors to reasons, each prefixed with its section, or with its line number if the YAML
   * does not parse.
   */
  private static List<Reason> defects(
      List<Defect> defects, String yaml, PlainChecks plain, String of) {
    Optional<Manuscript> text = Manuscript.of(yaml);
    return defects.stream()
        .map(
            defect -> {
              String part = text.map(its -> its.trail(defect.place().path())).orElse("");
              return Reason.input(
                      "text",
                      (part.isEmpty() ? "Line " + defect.place().line() + of : part)
                          + ": "
                          + plain.says(defect))
                  .toMend(plain.mend(defect));
            })
        .toList();
  }

  private static Reason failing(Result result, PlainChecks plain) {
    return Reason.input(
            "examples",
            "The example “"
                + result.name()
                + "” expects something else. "
                + plain.words(String.join(" ", result.differences())))
        .toMend("Change the policy, or say in the example what you want now.");
  }

  /** Returns the text for publication, with its version, effective date and summary of changes. */
  static String released(String text, int version, LocalDate from, String summary) {
    Map<String, String> set = new LinkedHashMap<>();
    set.put("version", Integer.toString(version));
    set.put("in force from", from.toString());
    set.put("changes", summary);
    String released = text;
    for (Map.Entry<String, String> one : set.entrySet()) {
      boolean there = Layout.of(released).map(its -> its.has(one.getKey())).orElse(false);
      Edit edit =
          there
              ? new Edit.Put(one.getKey(), one.getValue())
              : new Edit.Add("", Optional.of(one.getKey()), one.getValue());
      released = edit.on(released);
    }
    return released;
  }

  /** Resets the version, effective date and summary to their values in {@code base}. */
  static String unsent(String text, String base) {
    Optional<Layout> as = Layout.of(base);
    String unsent = text;
    for (String key : WRITTEN) {
      Optional<Layout> now = Layout.of(unsent);
      if (now.isEmpty() || as.isEmpty() || now.get().value(key).equals(as.get().value(key))) {
        continue;
      }
      Edit edit =
          as.get()
              .value(key)
              .<Edit>map(
                  its ->
                      now.get().has(key)
                          ? new Edit.Put(key, its)
                          : new Edit.Add("", Optional.of(key), its))
              .orElse(new Edit.Remove(key));
      unsent = edit.on(unsent);
    }
    return unsent;
  }

  /** Drafts a short summary of the changes, for the submitter to improve. */
  public static String summary(List<ChangedSentence> changes) {
    List<String> lines = new ArrayList<>();
    changes.stream().limit(FEW).map(DraftPolicies::line).forEach(lines::add);
    if (changes.size() > FEW) {
      lines.add("And " + (changes.size() - FEW) + " more.");
    }
    return String.join(" ", lines);
  }

  private static String line(ChangedSentence one) {
    String says =
        one.is().isEmpty()
            ? one.chapter() + ": no longer “" + one.was() + "”"
            : one.chapter() + ": " + one.is();
    return says.endsWith(".") ? says : says + ".";
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
