package org.candour.config.check;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.candour.config.check.Checks.Found;
import org.candour.config.defect.Defect.Kind;
import org.candour.form.Ask;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.framework.Framework;
import org.candour.pathway.Owner;

/**
 * Reports a chronology field outside a step that agencies answer, the only place where a chronology
 * can be written.
 */
final class ChronologyAmiss implements Checks.Check {
  @Override
  public Stream<Found> of(Framework framework) {
    return Stream.of(
            in("facts.", framework.facts().values()),
            in("appointment asks.", framework.appointmentAsks().values()),
            framework.reviews().values().stream()
                .flatMap(
                    type ->
                        asked("reviews." + type.id() + ".referral.asks.", type.referral().asks())),
            EveryStep.each(
                framework,
                (review, step) ->
                    step.owner() instanceof Owner.ByAgency
                        ? Stream.empty()
                        : asked(EveryStep.path(review, step) + ".asks.", step.asks())))
        .flatMap(found -> found);
  }

  private static Stream<Found> asked(String path, List<Ask> asks) {
    return in(path, asks.stream().map(Ask::field).toList());
  }

  private static Stream<Found> in(String path, Collection<Field> fields) {
    return fields.stream()
        .filter(field -> field.kind() == FieldKind.CHRONOLOGY)
        .map(
            field ->
                new Found(
                    List.of(path + field.id()),
                    Kind.NOT_TOGETHER,
                    List.of("takes: chronology", "a question that is put to no agency")));
  }
}
