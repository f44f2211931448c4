package org.candour.api.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.api.cases.ReferralFormsResponse.AskedResponse;
import org.candour.api.cases.ReferralFormsResponse.FormResponse;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.config.BundledFrameworks;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("What a referral asks for")
class ReferralFormsTest {

  static Stream<Framework> frameworks() {
    return BundledFrameworks.all().values().stream();
  }

  private static ReferralFormsResponse forms(Framework framework, boolean runs) {
    String agency = framework.agencies().keySet().iterator().next();
    return ReferralFormsResponse.of(
        new Caller(
            new TenantUser(framework.partnership(), new PersonId("ann")),
            "Ann",
            List.of(),
            Set.of(agency),
            runs,
            false,
            framework));
  }

  private static Set<String> ids(List<AskedResponse> asked) {
    return asked.stream()
        .map(askedResponse -> askedResponse.ask().id())
        .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @MethodSource("frameworks")
  void is_all_that_the_policy_asks_of_each_type_of_review(Framework framework) {
    ReferralFormsResponse body = forms(framework, false);
    assertEquals(1, body.agencies().size());
    assertEquals(framework.agencies().size(), forms(framework, true).agencies().size());
    assertFalse(body.forms().isEmpty());
    for (FormResponse form : body.forms()) {
      ReviewType type = framework.reviews().get(form.type());
      assertEquals(type.referral().facts(), ids(form.facts()));
      assertEquals(
          type.referral().askedQuestions().stream()
              .map(question -> question.field().id())
              .collect(Collectors.toSet()),
          ids(form.answers()));
      assertEquals(type.onlyWhen().isPresent(), form.onlyWhen().isPresent());
      for (AskedResponse asked : form.answers()) {
        assertEquals(asked.ask().rule().isPresent(), asked.needed());
      }
      assertTrue(
          form.onlyWhen().stream()
              .allMatch(turns -> !turns.facts().isEmpty() && !turns.test().says().isBlank()));
    }
  }
}
