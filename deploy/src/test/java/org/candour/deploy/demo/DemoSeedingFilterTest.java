package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.candour.deploy.launch.Polling;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("While the demo is being seeded")
class DemoSeedingFilterTest {
  private static final List<PartnershipId> ALL = DemoUser.partnerships(DemoUser.everyone());

  @ParameterizedTest
  @CsvSource({
    "GET, /, , ''",
    "POST, /sign-in/people/token, , ''",
    "GET, /sign-in, imran-qureshi, ''",
    "GET, /public/kent, , kent",
    "GET, /, grace-adeyemi, mk-together",
    "GET, /api/partnerships/dudley/cases, grace-adeyemi, mk-together dudley",
    "GET, /scrutiny, imran-qureshi, mk-together kent wrenfield carrowby"
  })
  void a_read_needs_the_partnerships_that_it_could_show(
      String method, String path, String person, String expected) {
    assertThat(
            ALL.stream()
                .filter(DemoSeedingFilter.needed(method, path, Optional.ofNullable(person)))
                .map(PartnershipId::value)
                .collect(Collectors.joining(" ")))
        .isEqualTo(expected);
  }

  @Test
  void a_write_and_the_operator_need_them_all() {
    Optional<String> operator = Optional.of(DemoServiceUsers.all().get(0).id());
    assertThat(ALL)
        .allMatch(DemoSeedingFilter.needed("GET", "/operator/partnerships", operator))
        .allMatch(DemoSeedingFilter.needed("POST", "/p/kent/cases", Optional.of("diane-whitlock")));
  }

  @Test
  void the_partnership_that_a_request_waits_for_is_next() throws Exception {
    PartnershipId kent = new PartnershipId("kent");
    DemoSeedingQueue queue = new DemoSeedingQueue();
    queue.set(ALL);
    FutureTask<List<PartnershipId>> request =
        new FutureTask<>(
            () -> {
              queue.awaitUnlessStalled(kent::equals);
              return queue.pending();
            });
    new Thread(request).start();

    Polling.until("Kent is next", () -> queue.next().equals(Optional.of(kent)));
    queue.remove(ALL.get(0));
    queue.remove(kent);

    assertThat(request.get(1, TimeUnit.MINUTES)).hasSize(ALL.size() - 2).doesNotContain(kent);
  }
}
