package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.EditTarget;
import org.candour.config.form.EditablePolicy;
import org.candour.config.prose.PolicyChanges.Changed;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.RuleDescription;

/**
 * A sentence of the draft, with its edit actions.
 *
 * @param topic empty if it continues the previous sentence
 * @param change the URL for editing it; empty if it can be edited only as text
 * @param removal the URL for removing it; empty if it is less than a whole section
 * @param was its previous wording; empty if unchanged
 * @param errors the validation errors in what it describes
 */
public record SentenceView(
    String topic,
    String message,
    List<RuleDescription> parts,
    boolean silent,
    String change,
    String removal,
    boolean changed,
    String was,
    List<String> errors) {

  static SentenceView of(
      OpenDraft draft,
      PolicyClause clause,
      PolicyStatement policyStatement,
      String topic,
      List<Changed> changes,
      List<FrameworkError> errors) {
    EditablePolicy policy = draft.read().text().orElseThrow();
    String rule = clause.rule().id().value();
    EditTarget target = EditTarget.of(policy, policyStatement.at(), rule);
    Optional<Changed> change =
        changes.stream()
            .filter(
                changed -> changed.at().equals(policyStatement.at()) && changed.rule().equals(rule))
            .filter(
                changed ->
                    changed.topic().equals(policyStatement.topic()) && !changed.is().isEmpty())
            .filter(changed -> changed.is().get(0).equals(policyStatement.message()))
            .findFirst();
    return new SentenceView(
        topic,
        policyStatement.message(),
        policyStatement.parts(),
        policyStatement.silent(),
        target.hasForm() ? draft.sectionUrl(policyStatement.at(), rule) : "",
        EditTarget.removablePath(policy, clause, policyStatement).map(draft::removalUrl).orElse(""),
        change.isPresent(),
        change
            .map(Changed::was)
            .filter(was -> !was.isEmpty())
            .map(PolicyStatement::joinLines)
            .orElse(""),
        errors(draft, policyStatement, errors));
  }

  private static List<String> errors(
      OpenDraft draft, PolicyStatement policyStatement, List<FrameworkError> frameworkErrors) {
    List<String> errors = new ArrayList<>();
    for (FrameworkError error : frameworkErrors) {
      if (PolicyPath.of(error.location().path()).isWithin(policyStatement.at())) {
        errors.add(draft.plainChecks().line(error));
      }
    }
    return errors;
  }
}
