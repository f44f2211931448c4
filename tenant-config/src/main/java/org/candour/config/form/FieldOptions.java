package org.candour.config.form;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.form.FormField.Branch;
import org.candour.config.form.FormField.Kind;

/** Gives a section's generated fields the options that its policy offers. */
record FieldOptions(PolicySectionForm form) {

  private static final Set<String> YES_BY_DEFAULT = Set.of("personal", "counts", "votes");
  private static final Set<Kind> REFERENCES = Set.of(Kind.NAME, Kind.NAMES);

  /** Leaves out the fields that have their own page, and optional ones with nothing to offer. */
  List<FormField> resolve(List<FormField> fields) {
    return fields.stream()
        .filter(field -> !field.kind().isOnSeparatePage())
        .map(this::resolve)
        .filter(
            field ->
                field.required()
                    || !REFERENCES.contains(field.kind())
                    || !field.options().isEmpty())
        .toList();
  }

  private FormField resolve(FormField field) {
    List<Branch> branches =
        field.branches().stream()
            .map(branch -> new Branch(branch.key(), branch.label(), resolve(branch.fields())))
            .toList();
    return field.withOptions(of(field)).withBranches(branches);
  }

  List<PolicyFormOption> of(FormField field) {
    ReferenceOptions references = form.policy().lexicon();
    return switch (field.kind()) {
      case NAME, NAMES -> references.options(field.binding().references(), form.at(), form.value());
      case WORDS -> field.options();
      case WORD -> clearable(field, field.options(), "Not set");
      case YES_NO -> clearable(field, PolicyFormOption.YES_OR_NO, defaultLabel(field.key()));
      default -> List.of();
    };
  }

  /** Adds an empty option to an optional field, so that a choice can be cleared. */
  private static List<PolicyFormOption> clearable(
      FormField field, List<PolicyFormOption> options, String label) {
    return field.required()
        ? options
        : Stream.concat(options.stream(), Stream.of(new PolicyFormOption("", label, ""))).toList();
  }

  private static String defaultLabel(String key) {
    if (key.equals("if not known")) {
      return "Wait until it is known";
    }
    return "Use the default: " + (YES_BY_DEFAULT.contains(key) ? "yes" : "no");
  }
}
