package org.candour.web.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.application.common.request.Caller;
import org.candour.config.form.ParsedDraft;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyTopic;
import org.candour.domain.framework.Framework;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.policy.PolicyPage.WarningView;

/**
 * Chooses the page of a policy version that a request asks for: the index, one section or search
 * results. Every version and the draft share it.
 */
public record PolicyReader(
    Caller caller,
    PolicyOutline outline,
    Optional<Framework> framework,
    String editUrl,
    Supplier<Header> header,
    Supplier<List<WarningView>> warnings) {
  /** The section that lists the assumptions to confirm. */
  static final String ASSUMPTIONS = "readings";

  /** The section that lists the checker's warnings. */
  static final String WARNINGS = "to-look-at";

  /** The section that holds the whole policy, for printing. */
  static final String WHOLE = "all";

  /** A template with its frame and view model. */
  public record View(String template, Page page, Object model) {}

  /**
   * What the index shows above the contents.
   *
   * @param status a note on this or the next version; may be empty
   * @param actions links to edit the policy or list its versions
   * @param updateUrl the offer of a newer bundled version; empty if there is none
   */
  public record Header(String status, List<Link> actions, String updateUrl) {}

  /**
   * The header and warnings are computed only for the pages that show them.
   *
   * @param framework the source of the pathway diagrams; empty if the text has errors
   * @param url the URL of the index
   * @param editUrl the base URL for editing a sentence; empty if the user may not
   */
  public PolicyReader(
      Caller caller,
      PlainPolicy policy,
      Optional<Framework> framework,
      String url,
      String editUrl,
      Supplier<Header> header,
      Supplier<List<WarningView>> warnings) {
    this(
        caller,
        new PolicyOutline(policy, "Version " + policy.version(), url),
        framework,
        editUrl,
        header,
        warnings);
  }

  /** Creates the reader of a draft that can be put into sentences. Its checks list its warnings. */
  public static PolicyReader ofDraft(Caller caller, ParsedDraft draft, String url, String editUrl) {
    return new PolicyReader(
        caller,
        new PolicyOutline(draft.policy().orElseThrow(), "Draft", url),
        draft.framework(),
        editUrl,
        () -> new Header("This is a draft. Your current policy has not changed.", List.of(), ""),
        List::of);
  }

  /**
   * Opens a page.
   *
   * @param index the frame of the index page, which the other pages extend
   * @param section a section's id, or empty
   * @param query the words to search for, or empty
   * @return empty if the policy has no such section
   */
  public Optional<View> open(Page index, String section, String query) {
    if (!query.isBlank()) {
      return Optional.of(list(index, PolicyListPage.search(outline, query)));
    }
    return switch (section) {
      case "" -> Optional.of(contents(index));
      case ASSUMPTIONS -> Optional.of(list(index, PolicyListPage.assumptions(outline)));
      case WARNINGS -> Optional.of(list(index, PolicyListPage.warnings(outline, warnings.get())));
      case WHOLE -> Optional.of(topic(index, PolicyTopicPage.whole(outline, editUrl)));
      default -> outline.find(section).map(found -> topic(index, found));
    };
  }

  private View contents(Page index) {
    return new View(
        "policy/policy.vm",
        index,
        PolicyPage.of(outline, framework, header.get(), warnings.get().size()));
  }

  private View list(Page index, PolicyListPage model) {
    return new View("policy/results.vm", below(index, model.title()), model);
  }

  private View topic(Page index, PolicyTopic topic) {
    Link[] parent = outline.find(topic.parentId()).map(outline::link).stream().toArray(Link[]::new);
    return topic(index, PolicyTopicPage.of(outline, topic, editUrl, framework), parent);
  }

  private View topic(Page index, PolicyTopicPage model, Link... parent) {
    return new View("policy/topic.vm", below(index, model.title(), parent), model);
  }

  private Page below(Page index, String title, Link... parent) {
    List<Link> trail = new ArrayList<>(index.crumbs());
    trail.add(Link.to(index.title(), outline.url()));
    trail.addAll(List.of(parent));
    return Page.of(caller, MenuSection.POLICY, title).withBreadcrumbs(trail.toArray(Link[]::new));
  }
}
