package org.candour.web.policy;

import java.util.List;
import org.candour.config.prose.PolicySearch;
import org.candour.config.prose.PolicyTopic;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Rule;
import org.candour.web.common.RuleLink;
import org.candour.web.policy.PolicyPage.WarningView;

/**
 * View model of a list drawn from the whole policy: search results, assumptions or warnings.
 *
 * @param query the search text; empty on the other lists
 */
public record PolicyListPage(
    String version, String indexUrl, String title, String intro, String query, List<Item> items) {
  private static final int MAX_RESULTS = 20;

  /**
   * One entry in the list.
   *
   * @param href empty if the heading is not a link
   * @param context where it is in the policy or its source document; may be empty
   */
  public record Item(String heading, String href, String context, String text) {}

  static PolicyListPage search(PolicyOutline outline, String query) {
    List<Item> found =
        new PolicySearch(outline.policy(), query)
            .results().stream()
                .map(
                    result ->
                        new Item(
                            result.title(),
                            outline.urlOf(result.section())
                                + result.rule().map(RuleLink::to).orElse(""),
                            result.within(),
                            result.excerpt()))
                .toList();
    return new PolicyListPage(
        outline.version(),
        outline.url(),
        "Search results",
        describeResults(found.size()),
        query,
        found.stream().limit(MAX_RESULTS).toList());
  }

  private static String describeResults(int count) {
    if (count == 0) {
      return "No sections match your search. Check the spelling or use fewer words.";
    }
    if (count > MAX_RESULTS) {
      return "Showing the best %d of %d sections. Add more words to narrow your search."
          .formatted(MAX_RESULTS, count);
    }
    return Plural.count(count, "section matches your search.", "sections match your search.");
  }

  static PolicyListPage assumptions(PolicyOutline outline) {
    List<Item> items =
        outline.policy().rulesToConfirm().stream().map(rule -> assumption(outline, rule)).toList();
    return list(
        outline,
        "Assumptions to confirm",
        items.isEmpty()
            ? "This policy has no assumptions to confirm."
            : "We made these assumptions where your documents are unclear. Each one applies until"
                + " you change your policy.",
        items);
  }

  private static Item assumption(PolicyOutline outline, Rule rule) {
    String id = rule.id().value();
    PolicyTopic topic = outline.topicOf(id);
    return new Item(
        topic.title() + " (rule " + id + ")",
        outline.urlOf(topic.id()) + RuleLink.to(id),
        rule.cites().displayText(),
        rule.assumed().orElseThrow());
  }

  static PolicyListPage warnings(PolicyOutline outline, List<WarningView> warnings) {
    return list(
        outline,
        "Warnings",
        warnings.isEmpty()
            ? "This policy has no warnings."
            : "Check these when you next review your policy. They do not stop it from working.",
        warnings.stream()
            .map(warning -> new Item(warning.message(), "", warning.where(), warning.fix()))
            .toList());
  }

  private static PolicyListPage list(
      PolicyOutline outline, String title, String intro, List<Item> items) {
    return new PolicyListPage(outline.version(), outline.url(), title, intro, "", items);
  }
}
