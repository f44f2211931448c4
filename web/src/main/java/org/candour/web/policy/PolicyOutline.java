package org.candour.web.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.prose.Glossary;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyChapter;
import org.candour.config.prose.PolicyClause;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/** Divides a policy into topics that each fit on a short page, in reading order. */
final class PolicyOutline {
  /**
   * A chapter, subchapter or glossary.
   *
   * @param path the part of the document that it describes; empty for a glossary
   * @param parentId the id of the topic that lists it; empty at the top level
   */
  record Topic(
      String id,
      String title,
      String path,
      String parentId,
      List<PolicyClause> clauses,
      List<Glossary.Term> terms) {}

  private final PlainPolicy policy;
  private final String url;
  private final List<Topic> topics = new ArrayList<>();

  /** Creates the outline of the policy whose index page is at {@code url}. */
  PolicyOutline(PlainPolicy policy, String url) {
    this.policy = policy;
    this.url = url;
    policy.chapters().forEach(chapter -> add(chapter, ""));
    for (Glossary glossary : policy.glossaries()) {
      topics.add(new Topic(glossary.id(), glossary.title(), "", "", List.of(), glossary.terms()));
    }
  }

  private void add(PolicyChapter chapter, String parentId) {
    topics.add(
        new Topic(
            chapter.id(),
            chapter.shortTitle(),
            chapter.at(),
            parentId,
            chapter.clauses(),
            List.of()));
    chapter.chapters().forEach(child -> add(child, chapter.id()));
  }

  PlainPolicy policy() {
    return policy;
  }

  String url() {
    return url;
  }

  String urlOf(String section) {
    return url + "?section=" + Urls.encode(section);
  }

  Link link(Topic topic) {
    return Link.to(topic.title(), urlOf(topic.id()));
  }

  Stream<Topic> topics() {
    return topics.stream();
  }

  Optional<Topic> find(String id) {
    return topics().filter(topic -> topic.id().equals(id)).findFirst();
  }

  List<Topic> childrenOf(String id) {
    return topics().filter(topic -> topic.parentId().equals(id)).toList();
  }

  /** Returns the title of a topic's parent, or an empty string at the top level. */
  String parentTitle(Topic topic) {
    return find(topic.parentId()).map(Topic::title).orElse("");
  }

  /** Returns the first topic that uses a rule. Every rule of a policy has one. */
  Topic topicOf(String ruleId) {
    return topics()
        .filter(
            topic ->
                topic.clauses().stream()
                    .flatMap(PolicyClause::rules)
                    .anyMatch(rule -> rule.id().value().equals(ruleId)))
        .findFirst()
        .orElseThrow();
  }
}
