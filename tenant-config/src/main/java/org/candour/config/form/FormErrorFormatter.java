package org.candour.config.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.Sentence;

/**
 * Rewords validation errors for users who edit a policy through forms and never see its YAML. Ids
 * become display names, and fixes are described as form actions.
 */
public final class FormErrorFormatter {
  /** The fixes that are worded differently for form users. */
  private static final Map<Kind, String> FORM_FIXES =
      Map.ofEntries(
          Map.entry(Kind.DANGLING, "Select another, or add it."),
          Map.entry(Kind.OWNER_NOT_SAID, "Select who is responsible."),
          Map.entry(Kind.NAME_TWICE, "Remove one of them and add it again."),
          Map.entry(
              Kind.RULE_TWICE,
              "If they are different rules, give one a new number in the text editor. If they are the"
                  + " same rule, use the same wording in both places."),
          Map.entry(
              Kind.ONLY_TEXT,
              "Make it for information only, or link it to the step, deadline or group it"
                  + " applies to."),
          Map.entry(
              Kind.QUORUM_NOT_SAID, "Set a quorum, or confirm that your documents do not set one."),
          Map.entry(Kind.NAMED_BY_WORDS, "Select it from the list."),
          Map.entry(Kind.UNREACHABLE, "Change the steps it follows, so that a case can reach it."),
          Map.entry(
              Kind.DROPPED_WHEN_CLOSED,
              "Keep it when the review ends, or make it follow only the other outcomes."),
          Map.entry(Kind.NO_MEANING, "Select the kind of information."),
          Map.entry(Kind.NOT_ONE_OF, "Select one of these."),
          Map.entry(Kind.NOT_AN_ANSWER, "Select one of that question's answers."),
          Map.entry(Kind.ANSWER_NOT_SAID, "Select the answer that is needed."));

  private final DisplayNameSubstitutor names;

  private FormErrorFormatter(DisplayNameSubstitutor names) {
    this.names = names;
  }

  /**
   * Creates a formatter from the names in these texts, newest first. An unparseable text is
   * skipped.
   *
   * @param texts the policies, in YAML
   */
  public static FormErrorFormatter of(String... texts) {
    return new FormErrorFormatter(
        DisplayNameSubstitutor.of(
            Stream.of(texts).flatMap(text -> EditablePolicy.of(text).stream()).toList()));
  }

  public static FormErrorFormatter of(EditablePolicy policy) {
    return new FormErrorFormatter(DisplayNameSubstitutor.of(List.of(policy)));
  }

  /**
   * Creates a formatter for a draft.
   *
   * @param before the version that it changes, which supplies the names of removed items
   */
  public static FormErrorFormatter of(ParsedDraft draft, ParsedDraft before) {
    return new FormErrorFormatter(
        DisplayNameSubstitutor.of(
            Stream.of(draft, before).flatMap(read -> read.text().stream()).toList()));
  }

  /** Returns the error message. */
  public String message(FrameworkError error) {
    return switch (error.kind()) {
      case DANGLING ->
          "This refers to “" + formatArgument(error, 1) + "”, which is not in your policy.";
      case MISSING, NO_PARTS -> "“" + fieldLabel(error) + "” has not been completed.";
      case RULE_TWICE ->
          "“"
              + formatArgument(error, 0)
              + "” has the same number as a rule with different wording.";
      case NAMED_BY_WORDS ->
          "“" + error.arguments().get(0) + "” has been typed in rather than selected.";
      default -> Sentence.capitalise(names.substitute(error.message()));
    };
  }

  /** Returns the suggested fix. */
  public String suggestedFix(FrameworkError error) {
    return switch (error.kind()) {
      case MISSING, NO_PARTS -> "Complete it in the form.";
      default ->
          Optional.ofNullable(FORM_FIXES.get(error.kind()))
              .orElseGet(() -> names.substitute(error.suggestedFix()));
    };
  }

  /** Returns the message and the fix on one line. */
  public String line(FrameworkError error) {
    return message(error) + " " + suggestedFix(error);
  }

  /** Replaces ids with display names in any message, such as an example's result. */
  public String withDisplayNames(String sentences) {
    return names.substitute(sentences);
  }

  /** Formats a document value: an id, a list of ids or a text. */
  public String value(String written) {
    String quoted = names.substitute("“" + written + "”");
    return written.contains("“") || written.contains("[")
        ? names.substitute(written)
        : quoted.substring(1, quoted.length() - 1);
  }

  /** Describes a location as the forms label it, such as "Panel: One from each of". */
  public static String describeLocation(EditablePolicy policy, String at) {
    String trail = policy.breadcrumb(at);
    if (SectionNames.title(policy.at(at)).isPresent()) {
      return trail;
    }
    return (trail.isEmpty() ? "" : trail + ": ") + fieldLabel(PolicyPath.of(at));
  }

  private String formatArgument(FrameworkError error, int argument) {
    return value(error.arguments().get(argument));
  }

  private static String fieldLabel(FrameworkError error) {
    return fieldLabel(PolicyPath.of(error.location().path()).child(error.arguments().get(0)));
  }

  /** Returns the form label of the key at a path. */
  private static String fieldLabel(PolicyPath at) {
    return FrameworkSchema.at(at)
        .findText("title")
        .orElseGet(() -> SectionNames.humanise(at.key()));
  }
}
