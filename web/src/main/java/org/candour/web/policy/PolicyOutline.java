package org.candour.web.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyTopic;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/** Divides a policy into topics that each fit on a short page, in reading order. */
final class PolicyOutline {
  private final PlainPolicy policy;
  private final String version;
  private final String url;
  private final List<PolicyTopic> topics;

  /** Creates the outline of the policy whose index page is at {@code url}. */
  PolicyOutline(PlainPolicy policy, String version, String url) {
    this.version = version;
    this.policy = policy;
    this.url = url;
    this.topics = PolicyTopic.of(policy);
  }

  PlainPolicy policy() {
    return policy;
  }

  /** Returns the caption of every page, such as "Version 3" or "Draft". */
  String version() {
    return version;
  }

  String url() {
    return url;
  }

  String urlOf(String section) {
    return url + "?section=" + Urls.encode(section);
  }

  Link link(PolicyTopic topic) {
    return Link.to(topic.title(), urlOf(topic.id()));
  }

  Stream<PolicyTopic> topics() {
    return topics.stream();
  }

  Optional<PolicyTopic> find(String id) {
    return topics().filter(topic -> topic.id().equals(id)).findFirst();
  }

  List<PolicyTopic> childrenOf(String id) {
    return topics().filter(topic -> topic.parentId().equals(id)).toList();
  }

  /** Returns the title of a topic's parent, or an empty string at the top level. */
  String parentTitle(PolicyTopic topic) {
    return find(topic.parentId()).map(PolicyTopic::title).orElse("");
  }

  /** Returns the first topic that uses a rule. Every rule of a policy has one. */
  PolicyTopic topicOf(String ruleId) {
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
