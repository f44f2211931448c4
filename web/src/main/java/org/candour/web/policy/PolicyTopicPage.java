package org.candour.web.policy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.config.prose.PolicyTopic;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.RuleDescription;
import org.candour.web.common.Link;
import org.candour.web.common.RuleLink;
import org.candour.web.common.Urls;
import org.candour.web.policy.PolicyPage.RuleNote;
import org.candour.web.policy.diagram.Diagram;
import org.candour.web.policy.diagram.DiagramFactory;
import org.candour.web.policy.diagram.StageDiagram;

/**
 * View model of one topic of a policy, or of all of them for printing.
 *
 * @param parent the title of the topic that lists this one; may be empty
 * @param editUrl the base URL for editing a sentence; empty if the user may not
 * @param children the topics below this one, such as a review's steps
 * @param previous the sibling before this one, if any
 * @param next the sibling after this one, if any
 * @param stages the diagram, if the topic is a review type that has stages
 * @param pathway the diagram, if the topic is a review type that has none
 * @param editPathway the URL for editing the diagram; empty if the user may not
 */
public record PolicyTopicPage(
    String version,
    String indexUrl,
    String editUrl,
    String title,
    String parent,
    List<Block> blocks,
    List<Child> children,
    List<Link> previous,
    List<Link> next,
    List<StageDiagram> stages,
    List<Diagram> pathway,
    String editPathway) {

  /** The content of a topic. Its heading is empty when it has the page to itself. */
  public record Block(
      String id, String heading, boolean nested, List<ClauseView> clauses, List<TermView> terms) {}

  /** A link to a lower topic, with who is responsible and by when if it is a step. */
  public record Child(String title, String href, String summary) {}

  /** A name or setting. The assumption is empty if none was needed. */
  public record TermView(String name, String meaning, String assumption) {}

  /** Statements and the rules that they are based on. */
  public record ClauseView(List<StatementView> statements, List<RuleNote> rules) {}

  /**
   * One statement. Its topic is empty if it continues the previous one.
   *
   * @param editQuery the query string of its edit form's URL
   */
  public record StatementView(
      String topic, String text, List<RuleDescription> parts, boolean notSet, String editQuery) {}

  static PolicyTopicPage of(
      PolicyOutline outline, PolicyTopic topic, String editUrl, Optional<Framework> framework) {
    Optional<ReviewType> review =
        framework.stream()
            .flatMap(found -> found.pathways().stream())
            .filter(type -> PathwayGraph.path(type).equals(topic.path()))
            .findFirst();
    UnaryOperator<String> urlOfPath =
        path ->
            outline.urlOf(
                outline
                    .topics()
                    .filter(other -> other.path().equals(path))
                    .findFirst()
                    .orElse(topic)
                    .id());
    List<PolicyTopic> siblings =
        topic.parentId().isEmpty() ? List.of(topic) : outline.childrenOf(topic.parentId());
    int position = siblings.indexOf(topic);
    Optional<StageDiagram> stages =
        review.flatMap(type -> StageDiagram.of(framework.orElseThrow(), type, urlOfPath));
    return new PolicyTopicPage(
        outline.version(),
        outline.url(),
        editUrl,
        topic.title(),
        outline.parentTitle(topic),
        List.of(block(topic, "", new HashSet<>())),
        outline.childrenOf(topic.id()).stream()
            .map(child -> new Child(child.title(), outline.urlOf(child.id()), summary(child)))
            .toList(),
        position == 0 ? List.of() : List.of(outline.link(siblings.get(position - 1))),
        siblings.stream().skip(position + 1L).limit(1).map(outline::link).toList(),
        stages.stream().toList(),
        review.stream()
            .filter(type -> stages.isEmpty())
            .map(type -> DiagramFactory.readOnly(framework.orElseThrow(), type, urlOfPath))
            .toList(),
        review
            .filter(type -> !editUrl.isEmpty())
            .map(type -> editUrl + "?at=" + Urls.encode(PathwayGraph.stepsPath(type)))
            .orElse(""));
  }

  static PolicyTopicPage whole(PolicyOutline outline, String editUrl) {
    Set<String> anchored = new HashSet<>();
    return new PolicyTopicPage(
        outline.version(),
        outline.url(),
        editUrl,
        "The whole policy",
        outline.policy().partnership(),
        outline.topics().map(topic -> block(topic, topic.title(), anchored)).toList(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        "");
  }

  /** Returns the first statements on who does a step and on its deadline, where they are set. */
  private static String summary(PolicyTopic topic) {
    return List.of(topic.path() + ".who", topic.path() + ".limits").stream()
        .flatMap(
            path ->
                topic.clauses().stream()
                    .flatMap(clause -> clause.statements().stream())
                    .filter(statement -> statement.at().equals(path) && !statement.silent())
                    .limit(1))
        .map(statement -> PolicyStatement.joinLines(statement.lines().toList()))
        .collect(Collectors.joining(" "));
  }

  private static Block block(PolicyTopic topic, String heading, Set<String> anchored) {
    return new Block(
        topic.id(),
        heading,
        !topic.parentId().isEmpty(),
        topic.clauses().stream().map(clause -> clause(clause, anchored)).toList(),
        topic.terms().stream()
            .map(term -> new TermView(term.name(), term.means(), term.reading().orElse("")))
            .toList());
  }

  /** Maps a clause, anchoring each rule at its first occurrence on the page. */
  private static ClauseView clause(PolicyClause clause, Set<String> anchored) {
    return new ClauseView(
        statements(clause),
        clause
            .rules()
            .map(
                rule -> {
                  String id = rule.id().value();
                  return PolicyPage.note(rule, anchored.add(id) ? RuleLink.anchor(id) : "");
                })
            .toList());
  }

  private static List<StatementView> statements(PolicyClause clause) {
    List<StatementView> views = new ArrayList<>();
    String rule = Urls.encode(clause.rule().id().value());
    String topic = "";
    for (PolicyStatement statement : clause.statements()) {
      views.add(
          new StatementView(
              statement.topic().equals(topic) ? "" : statement.topic(),
              statement.message(),
              statement.parts(),
              statement.silent(),
              "?at=" + Urls.encode(statement.at()) + "&rule=" + rule));
      topic = statement.topic();
    }
    return views;
  }
}
