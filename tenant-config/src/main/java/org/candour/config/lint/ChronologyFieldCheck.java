package org.candour.config.lint;

import java.util.Collection;
import java.util.List;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;

/**
 * Reports a chronology field outside a step that agencies answer, the only place where a chronology
 * can be written.
 */
final class ChronologyFieldCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    refuse(framework.facts().values(), found.in("facts"));
    refuse(framework.appointmentQuestions().values(), found.in("appointment asks"));
    for (ReviewType type : framework.pathways()) {
      refuseAsked(type.referral().questions(), found.in("reviews." + type.id() + ".referral"));
      type.steps().stream()
          .filter(step -> !(step.owner() instanceof Owner.ByAgency))
          .forEach(step -> refuseAsked(step.questions(), found.in(type, step)));
    }
  }

  private static void refuseAsked(List<PathwayQuestion> questions, Violations found) {
    refuse(questions.stream().map(PathwayQuestion::field).toList(), found.in("asks"));
  }

  private static void refuse(Collection<Field> fields, Violations found) {
    for (Field field : fields) {
      if (field.kind() == FieldKind.CHRONOLOGY) {
        found
            .in(field.id())
            .add(Kind.NOT_TOGETHER, "takes: chronology", "a question that is not sent to agencies");
      }
    }
  }
}
