package org.candour.web.common.form;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.DateOrderConstraint;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.engine.cases.FactDateOrderValidator;

/**
 * Warns about dates in an implausible order, such as a death before the birth. The warning is shown
 * once at the field; submitting the same dates again confirms them.
 *
 * @param beginning the field name prefix
 * @param facts the known facts merged with the form's values
 * @param typed the ids of the facts entered in the form
 */
public record DateWarnings(
    String beginning, Framework framework, Facts facts, Set<String> typed, FormData formData) {
  /** The hidden field that identifies the dates already warned about. */
  private static final String SURE = "sure";

  private List<DateOrderConstraint> violations() {
    return FactDateOrderValidator.constraintsOf(framework)
        .filter(order -> typed.stream().anyMatch(order::involves))
        .filter(order -> order.isViolatedBy(facts))
        .toList();
  }

  /** Returns the warnings, unless the user has already seen them for these dates. */
  public List<FieldError> errors() {
    return formData.is(SURE, asked())
        ? List.of()
        : violations().stream()
            .map(
                order ->
                    FieldError.input(beginning + fieldFor(order), order.message() + remedy(order)))
            .toList();
  }

  private String fieldFor(DateOrderConstraint order) {
    return typed.contains(order.later().id()) ? order.later().id() : order.earlier().id();
  }

  private static String remedy(DateOrderConstraint order) {
    return order.certain()
        ? " Check both dates"
        : " Check both dates. If they are right, send the form again";
  }

  /**
   * Returns a fingerprint of the questionable dates, so that different dates trigger a new warning.
   */
  public String asked() {
    List<Field> days =
        violations().stream()
            .filter(order -> !order.certain())
            .flatMap(order -> List.of(order.earlier(), order.later()).stream())
            .distinct()
            .toList();
    Map<String, Value> values =
        days.stream().collect(Collectors.toMap(Field::id, day -> facts.of(day.id())));
    return FieldFingerprints.of(days, values).serialise();
  }
}
