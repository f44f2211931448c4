package org.candour.deploy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.policy.calendar.ClosureService;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimited;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Finds the endpoints that a limit covers by what they call, so that a new one cannot escape. */
@DisplayName("The limits that the manual states")
class StatedLimitsTest {
  @Test
  void cover_every_endpoint_that_does_the_work() {
    List<Set<JavaCodeUnit>> kinds =
        List.of(
            endpointsCalling(DownloadResponses.class, "workbook"),
            endpointsCalling(DownloadResponses.class, "bundle"),
            endpointsCalling(BoardOverviewService.class, "paper"),
            endpointsCalling(BoardOverviewService.class, "paperWith"),
            endpointsCalling(ComparisonService.class, "compare"),
            endpointsCalling(DryRunService.class, "begin"),
            endpointsCalling(ClosureService.class, "execute"),
            endpointsCalling(ClosureService.class, "forecastImpact"));

    assertThat(kinds).noneMatch(Set::isEmpty);
    assertThat(
            kinds.stream()
                .flatMap(Set::stream)
                .filter(endpoint -> !endpoint.isAnnotatedWith(RateLimited.class))
                .map(endpoint -> endpoint.getOwner().getSimpleName() + "." + endpoint.getName())
                .sorted())
        .as("endpoints without a rate limit")
        .isEmpty();
  }

  @Test
  void cover_every_list_because_no_endpoint_reads_one_for_itself() {
    Set<String> single = Set.of("asText", "textValue", "isTextual", "canConvertToInt", "intValue");

    assertThat(
            ProductClasses.ALL.stream()
                .filter(type -> type.getPackageName().startsWith("org.candour.api."))
                .filter(type -> !type.getPackageName().matches(".*\\.common\\.(json|openapi)"))
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(
                    access -> access.getTargetOwner().getName().matches("com\\.fasterxml\\..*Node"))
                .filter(access -> !single.contains(access.getName()))
                .map(JavaAccess::getDescription))
        .as("read a list with JsonRequest, which limits it")
        .isEmpty();
  }

  private static Set<JavaCodeUnit> endpointsCalling(Class<?> owner, String method) {
    Deque<JavaCodeUnit> called = new ArrayDeque<>();
    ProductClasses.ALL.get(owner).getMethods().stream()
        .filter(each -> each.getName().equals(method))
        .forEach(called::add);
    Set<JavaCodeUnit> callers = new HashSet<>();
    while (!called.isEmpty()) {
      for (JavaAccess<?> call : called.remove().getAccessesToSelf()) {
        JavaCodeUnit caller = call.getOrigin();
        if (caller.getOwner().getName().matches("org\\.candour\\.(web|api)\\..*")
            && callers.add(caller)) {
          called.add(caller);
        }
      }
    }
    callers.removeIf(
        caller ->
            Stream.of(GET.class, POST.class, PUT.class, DELETE.class)
                .noneMatch(caller::isAnnotatedWith));
    return callers;
  }
}
