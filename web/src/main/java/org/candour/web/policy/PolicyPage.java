package org.candour.web.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyTopic;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.RuleLink;

/**
 * View model of a policy's index page.
 *
 * @param url the URL of this page, to which searches are sent
 * @param groups the contents
 * @param shortcuts the targets of links that name a rule or a section in their fragment
 */
public record PolicyPage(
    String version,
    String url,
    PolicyReader.Header header,
    List<Group> groups,
    List<Shortcut> shortcuts) {
  static final String TITLE = "Your policy";

  /** A heading in the contents, with links to its topics. */
  public record Group(String title, List<Link> links) {}

  /**
   * A link to a topic that is shown only when the URL's fragment is its anchor.
   *
   * @param text the rule, if the anchor is a rule's
   */
  public record Shortcut(String anchor, String text, String title, String href) {}

  /** A non-blocking warning about the document. */
  public record WarningView(String message, String fix, String where) {
    /** Maps the warnings of a published text, which always parses. */
    public static List<WarningView> all(String yaml, List<FrameworkError> warnings) {
      return warnings.isEmpty()
          ? List.of()
          : EditablePolicy.of(yaml).stream().flatMap(policy -> all(policy, warnings)).toList();
    }

    private static Stream<WarningView> all(EditablePolicy policy, List<FrameworkError> warnings) {
      FormErrorFormatter formatter = FormErrorFormatter.of(policy);
      return warnings.stream()
          .map(
              frameworkError ->
                  new WarningView(
                      formatter.message(frameworkError),
                      formatter.suggestedFix(frameworkError),
                      policy.breadcrumb(frameworkError.location().path())));
    }
  }

  /**
   * A rule shown beside a statement.
   *
   * @param anchor its HTML id; empty after its first occurrence
   */
  public record RuleNote(
      String id,
      String anchor,
      String message,
      String cites,
      String enforcement,
      String colour,
      String assumed) {}

  /** Describes a published version that takes effect later. */
  static String next(Framework next) {
    return "Version "
        + next.version()
        + " takes effect on "
        + LondonTime.format(next.inForceFrom())
        + ". "
        + Sentence.withFullStop(next.changes())
        + " Cases and reviews that have already started will stay on their current"
        + " version.";
  }

  static PolicyPage of(
      PolicyOutline outline,
      Optional<Framework> framework,
      PolicyReader.Header header,
      int warnings) {
    List<Link> checks = new ArrayList<>();
    List<Shortcut> shortcuts = new ArrayList<>();
    int assumptions = outline.policy().rulesToConfirm().size();
    if (assumptions > 0) {
      String href = outline.urlOf(PolicyReader.ASSUMPTIONS);
      checks.add(Link.to("Assumptions to confirm (" + assumptions + ")", href));
      shortcuts.add(new Shortcut(PolicyReader.ASSUMPTIONS, "", "Assumptions to confirm", href));
    }
    if (warnings > 0) {
      String href = outline.urlOf(PolicyReader.WARNINGS);
      checks.add(Link.to("Warnings (" + warnings + ")", href));
      shortcuts.add(new Shortcut(PolicyReader.WARNINGS, "", "Warnings", href));
    }
    checks.add(Link.to("The whole policy, for printing", outline.urlOf(PolicyReader.WHOLE)));
    outline
        .topics()
        .map(topic -> new Shortcut(topic.id(), "", topic.title(), outline.urlOf(topic.id())))
        .forEach(shortcuts::add);
    outline.policy().rules().forEach(rule -> shortcuts.add(shortcut(outline, rule)));
    return new PolicyPage(
        outline.version(),
        outline.url(),
        header,
        groups(outline, otherBusiness(framework), checks),
        shortcuts);
  }

  /** Returns the paths of the types that are not reviews of a person's case. */
  private static Set<String> otherBusiness(Optional<Framework> framework) {
    return framework.stream()
        .flatMap(found -> found.reviews().values().stream())
        .filter(type -> type.isMatter() || type.isAssurance() || type.isEscalation())
        .map(PathwayGraph::path)
        .collect(Collectors.toSet());
  }

  private static List<Group> groups(
      PolicyOutline outline, Set<String> otherBusiness, List<Link> checks) {
    List<Link> reviews = new ArrayList<>();
    List<Link> business = new ArrayList<>();
    List<Link> bodies = new ArrayList<>();
    List<Link> general = new ArrayList<>();
    List<Link> reference = new ArrayList<>();
    for (PolicyTopic topic : outline.childrenOf("")) {
      if (topic.path().equals("bodies")) {
        outline.childrenOf(topic.id()).forEach(body -> bodies.add(outline.link(body)));
      } else if (otherBusiness.contains(topic.path())) {
        business.add(outline.link(topic));
      } else if (topic.path().startsWith("reviews.")) {
        reviews.add(outline.link(topic));
      } else if (topic.terms().isEmpty()) {
        general.add(outline.link(topic));
      } else {
        reference.add(outline.link(topic));
      }
    }
    return Stream.of(
            new Group("Case reviews", reviews),
            new Group("Boards, panels and groups", bodies),
            new Group("General rules", general),
            new Group("Other business", business),
            new Group("Reference", reference),
            new Group("Check and print", checks))
        .filter(group -> !group.links().isEmpty())
        .toList();
  }

  private static Shortcut shortcut(PolicyOutline outline, Rule rule) {
    String id = rule.id().value();
    PolicyTopic topic = outline.topicOf(id);
    return new Shortcut(
        RuleLink.anchor(id),
        rule.text() + " " + rule.cites().displayText() + " (rule " + id + ").",
        topic.title(),
        outline.urlOf(topic.id()) + RuleLink.to(id));
  }

  static RuleNote note(Rule rule, String anchor) {
    String id = rule.id().value();
    return new RuleNote(
        id,
        anchor,
        rule.text(),
        PolicyClause.describeSource(rule),
        PolicyClause.describeEnforcement(rule),
        colour(rule),
        rule.assumed().orElse(""));
  }

  private static String colour(Rule rule) {
    return switch (rule.level()) {
      case REFUSE -> "red";
      case REFUSE_UNLESS_REASON -> "orange";
      case WARN -> "yellow";
      case REMIND -> "blue";
      case INFORM -> "grey";
    };
  }
}
