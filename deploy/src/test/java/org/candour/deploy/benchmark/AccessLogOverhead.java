package org.candour.deploy.benchmark;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.candour.application.Casework;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.RequestRepository;
import org.candour.application.common.store.Store;
import org.candour.config.published.YamlPolicyTexts;

/**
 * Measures the overhead of the access log by alternately reading a case with and without it. Both
 * variants use the same store proxy, which drops the log entry in one of them.
 */
record AccessLogOverhead(Casework with, Casework without, int cases) {
  private static final Duration RUN = Duration.ofSeconds(2);
  private static final int RUNS = 5;

  /** Few enough that every case has been read before measurement starts. */
  private static final int FEWER = 50;

  /** Uses a clock that advances a minute on every call, so that no read counts as a repeat. */
  static AccessLogOverhead withDistinctReads(Store store) {
    Instant begin = Instant.now();
    AtomicLong minutes = new AtomicLong();
    return of(
        store, () -> begin.plusSeconds(60 * minutes.getAndIncrement()), StoreBenchmarkFixture.FEW);
  }

  /** Uses a fixed clock, so that every read after the first counts as a repeat. */
  static AccessLogOverhead withRepeatedReads(Store store) {
    Instant now = Instant.now();
    return of(store, () -> now, FEWER);
  }

  private static AccessLogOverhead of(Store store, InstantSource clock, int cases) {
    return new AccessLogOverhead(
        new Casework(
            proxiedStore(store, true), new ReferenceDataCache(new YamlPolicyTexts()), clock),
        new Casework(
            proxiedStore(store, false), new ReferenceDataCache(new YamlPolicyTexts()), clock),
        cases);
  }

  private static Store proxiedStore(Store store, boolean readings) {
    return new Store() {
      @Override
      public <T> T inTransaction(Work<T> work) {
        return store.inTransaction(tx -> work.in(proxy(Tx.class, tx, readings)));
      }
    };
  }

  private static <T> T proxy(Class<T> type, T real, boolean readings) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (method.getName().equals("logRead") && !readings) {
                return null;
              }
              try {
                Object answer = method.invoke(real, arguments);
                return answer instanceof RequestRepository requests
                    ? proxy(RequestRepository.class, requests, readings)
                    : answer;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }

  /** Prints each variant's time in milliseconds and the median ratio. */
  void print(String what) throws Exception {
    AtomicInteger next = new AtomicInteger();
    double[] recorded = new double[RUNS];
    double[] plain = new double[RUNS];
    double[] ratio = new double[RUNS];
    millis(without, next);
    millis(with, next);
    for (int run = 0; run < RUNS; run++) {
      plain[run] = millis(without, next);
      recorded[run] = millis(with, next);
      ratio[run] = recorded[run] / plain[run];
    }
    System.out.println(
        String.format(
            Locale.UK,
            "read a case, %s: %.2f ms recorded, %.2f ms not; %.2f times",
            what,
            Throughput.median(recorded),
            Throughput.median(plain),
            Throughput.median(ratio)));
  }

  private double millis(Casework casework, AtomicInteger next) throws Exception {
    Runnable read =
        () -> {
          String reference = CaseRowsSnapshot.reference(next.getAndIncrement() % cases);
          if (casework
              .cases()
              .view(StoreBenchmarkFixture.user(StoreBenchmarkFixture.SMALL), reference)
              .isEmpty()) {
            throw new IllegalStateException(reference + " does not open");
          }
        };
    return 1e3 / Throughput.perSecond(RUN, List.of(read));
  }
}
