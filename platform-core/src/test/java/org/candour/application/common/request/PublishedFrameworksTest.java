package org.candour.application.common.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.StoredFramework;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.Northshire;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PublishedFrameworksTest {
  private static final PartnershipId NORTH = new PartnershipId("north");

  private final List<String> parsed = new CopyOnWriteArrayList<>();
  private final CountDownLatch slowParseBegun = new CountDownLatch(1);
  private final CompletableFuture<Framework> slowParse = new CompletableFuture<>();
  private final PublishedFrameworks frameworks =
      new PublishedFrameworks(
          (PolicyTextService)
              Proxy.newProxyInstance(
                  PolicyTextService.class.getClassLoader(),
                  new Class<?>[] {PolicyTextService.class},
                  (proxy, method, arguments) -> parse(((ByteString) arguments[0]).utf8())));

  private Framework parse(String text) {
    parsed.add(text);
    if (text.equals("broken")) {
      throw new IllegalArgumentException("Line 1 is not valid.");
    }
    if (text.equals("slow")) {
      slowParseBegun.countDown();
      return slowParse.join();
    }
    return Northshire.FIRST;
  }

  private Framework load(String text) {
    ByteString bytes = ByteString.utf8(text);
    return frameworks.of(
        NORTH, new StoredFramework(3, LocalDate.EPOCH, bytes, bytes.sha256(), Instant.EPOCH));
  }

  private FutureTask<Framework> loadInBackground(String text) {
    FutureTask<Framework> task = new FutureTask<>(() -> load(text));
    Thread thread = new Thread(task);
    thread.setDaemon(true);
    thread.start();
    return task;
  }

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void a_text_is_parsed_once_and_holds_up_no_other() throws Exception {
    FutureTask<Framework> first = loadInBackground("slow");
    slowParseBegun.await();
    FutureTask<Framework> second = loadInBackground("slow");

    for (int other = 0; other < 200; other++) { // enough to share every bin of a map
      load("text " + other);
    }
    slowParse.complete(Northshire.FIRST);

    assertThat(second.get(30, TimeUnit.SECONDS)).isSameAs(first.get());
    assertThat(parsed).hasSize(201).containsOnlyOnce("slow");
  }

  @Test
  void a_text_that_no_longer_loads_is_named_and_not_parsed_again() {
    for (int request = 0; request < 2; request++) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> load("broken"))
          .withMessage("Cannot load the framework of north, version 3")
          .havingCause()
          .withMessage("Line 1 is not valid.");
    }
    assertThat(parsed).containsExactly("broken");
  }
}
