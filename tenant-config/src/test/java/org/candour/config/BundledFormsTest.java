package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.form.Prefill;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BundledFormsTest {
  private static Stream<Step> steps(String partnership) {
    return BundledFrameworks.framework(new PartnershipId(partnership)).reviews().values().stream()
        .flatMap(type -> type.steps().stream());
  }

  @ParameterizedTest
  @ValueSource(strings = {"dudley", "kent", "mk-together", "stockport"})
  void a_full_return_is_never_taken_for_a_nil_return(String partnership) {
    List<Step.Obligation> returns =
        steps(partnership)
            .filter(
                step -> step instanceof Step.Obligation && step.owner() instanceof Owner.ByAgency)
            .map(Step.Obligation.class::cast)
            .filter(duty -> !duty.answers().isEmpty())
            .toList();
    assertThat(returns)
        .noneMatch(duty -> duty.isNilReturn(duty.answers().get(0).label()) || duty.isNilReturn(""))
        .anyMatch(duty -> duty.isNilReturn(duty.answers().get(duty.answers().size() - 1).label()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"dudley", "kent"})
  void the_absent_agencies_are_suggested_for_the_question_about_them(String partnership) {
    assertThat(steps(partnership).flatMap(step -> step.questions().stream()))
        .filteredOn(question -> question.prefill().equals(Optional.of(Prefill.ABSENT_AGENCIES)))
        .extracting(question -> question.field().id())
        .containsExactly("agencies-missing");
  }
}
