package org.candour.config.published;

import java.util.HashSet;
import java.util.Set;
import org.candour.application.common.policytext.PolicyOrigin;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.TemplateCatalogue;
import org.candour.config.edit.BatchEditor;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.parser.NationalRuleParser;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * The two editions of a template between which a policy is updated. They differ in nothing that is
 * the partnership's own, nor in the parts of the template that it has removed.
 */
final class TemplateUpdate {
  private static final String NATIONAL = "national documents";

  private final PolicyOrigin.TemplateCopy origin;
  private final PolicyNode own;
  private final TemplateParameters parameters;

  TemplateUpdate(PartnershipId partnership, PolicyOrigin.TemplateCopy origin, PolicyText policy) {
    this.origin = origin;
    this.own = YamlLayout.rootOf(policy.text());
    Framework framework = new YamlPolicyTexts().published(ByteString.utf8(policy.text()));
    this.parameters =
        new TemplateParameters(
            partnership, framework.name(), framework.bankHolidays(), framework.inForceFrom());
  }

  PolicyText base() {
    return filled(origin.text().text(), origin.text().examples());
  }

  PolicyText newest() {
    PolicyText whole = TemplateCatalogue.current(origin.id());
    PolicyText covered =
        TemplateCatalogue.narrowedTo(origin.id(), own.get("reviews").keys())
            .map(TemplateCatalogue::current)
            .orElse(whole);
    return filled(
        narrow(whole.text(), covered.text(), origin.text().text(), own),
        narrow(
            whole.examples(),
            covered.examples(),
            origin.text().examples(),
            YamlLayout.rootOf(origin.text().examples())));
  }

  /**
   * What the policy has is corrected as in the whole template. What it removed is left as it was,
   * and what is new is taken from the template for the parts that it still covers.
   */
  private static String narrow(String whole, String covered, String earlier, PolicyNode kept) {
    PolicyNode narrowed = YamlLayout.rootOf(whole);
    PolicyNode base = YamlLayout.rootOf(earlier);
    PolicyNode additions = YamlLayout.rootOf(covered);
    for (PolicyNode section : narrowed.children()) {
      String key = section.key();
      for (String id : section.keys()) {
        if (!kept.get(key).has(id)) {
          base.get(key)
              .get(id)
              .optional()
              .or(() -> additions.get(key).get(id).optional())
              .ifPresentOrElse(member -> section.put(id, member), () -> section.remove(id));
        }
      }
    }
    if (!kept.get("outside").has(narrowed.text(NationalRuleParser.PANEL))) {
      narrowed.remove(NationalRuleParser.PANEL);
    }
    if (narrowed.has(NATIONAL) && !base.has(NATIONAL)) {
      narrowed.put(
          NATIONAL, narrowed.texts(NATIONAL).stream().filter(kept.get("documents")::has).toList());
    }
    Set<String> rules = new HashSet<>(AlignedRules.byId(base).keySet());
    rules.addAll(AlignedRules.byId(additions).keySet());
    narrowed.set(
        "rules",
        narrowed.items("rules").stream()
            .filter(rule -> rules.contains(rule.text("rule")))
            .toList());
    return BatchEditor.apply(
        YamlLayout.of(whole).orElseThrow(), YamlEdits.between(YamlLayout.rootOf(whole), narrowed));
  }

  private PolicyText filled(String text, String examples) {
    return new PolicyText(
        TemplateCatalogue.filled(text, parameters), TemplateCatalogue.filled(examples, parameters));
  }
}
