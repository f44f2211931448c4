package org.candour.web.policy.drafts;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.edit.YamlLayout;
import org.candour.web.common.Link;

/**
 * Selects the text of a draft to edit: the policy, one section of it, or its examples.
 *
 * @param part the path of the section; empty for the whole document
 */
record DraftTextSelector(String kind, String part) {
  static final String POLICY = "policy";
  static final String EXAMPLES = "examples";

  /**
   * Matches the sections that can be edited separately: top-level keys, each body and each review
   * type.
   */
  private static final Predicate<String> EDITABLE_SECTION =
      Pattern.compile("[^.\\[]+|(bodies|reviews)[.][^.\\[]+").asMatchPredicate();

  boolean examples() {
    return kind.equals(EXAMPLES);
  }

  /** Returns a selector for the whole document. */
  DraftTextSelector whole() {
    return new DraftTextSelector(kind, "");
  }

  private String document(PolicyText policy) {
    return examples() ? policy.examples() : policy.text();
  }

  /** Returns the separately editable sections of a policy, with their paths. */
  static List<Link> parts(PolicyText policy) {
    return YamlLayout.of(policy.text()).stream()
        .flatMap(
            layout ->
                layout.paths().stream().filter(EDITABLE_SECTION).map(path -> part(layout, path)))
        .toList();
  }

  private static Link part(YamlLayout layout, String path) {
    String name = layout.value(path + ".name").map(sectionName -> ": " + sectionName).orElse("");
    return Link.to(path.replaceFirst("[.].*", "") + name, path);
  }

  /** Returns the selected text, or empty if there is no such section. */
  Optional<String> of(PolicyText policy) {
    String whole = document(policy);
    return part.isEmpty()
        ? Optional.of(whole)
        : YamlLayout.of(whole).flatMap(layout -> layout.text(part));
  }

  /** Returns the policy with the selected text replaced. */
  PolicyText replaceIn(String text, PolicyText policy) {
    String whole =
        part.isEmpty()
            ? text
            : YamlLayout.of(document(policy))
                .map(layout -> layout.with(part, text.stripTrailing()))
                .orElse(text);
    return examples()
        ? new PolicyText(policy.text(), whole)
        : new PolicyText(whole, policy.examples());
  }

  /** Restores the original line endings, because browsers submit CRLF. */
  static String restoreLineEndings(String sent, String old) {
    String plain = sent.replace("\r\n", "\n");
    return old.contains("\r\n") ? plain.replace("\n", "\r\n") : plain;
  }
}
