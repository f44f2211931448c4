package org.candour.deploy.measure;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.candour.casework.Casework;
import org.candour.casework.request.Policies;
import org.candour.casework.store.Store;
import org.candour.config.published.PublishedPolicies;

/**
 * Measures the overhead of the access log by alternately reading a case with and without it. Both
 * variants use the same store proxy, which drops the log entry in one of them.
 */
record Recording(Casework with, Casework without, int cases) {
  private static final Duration RUN = Duration.ofSeconds(2);
  private static final int RUNS = 5;

  /** Few enough that every case has been read before measurement starts. */
  private static final int FEWER = 50;

  /** Uses a clock that advances a minute on every call, so that no read counts as a repeat. */
  static Recording everyTimeAnew(Store store) {
    Instant begin = Instant.now();
    AtomicLong minutes = new AtomicLong();
    return of(store, () -> begin.plusSeconds(60 * minutes.getAndIncrement()), StoreGround.FEW);
  }

  /** Uses a fixed clock, so that every read after the first counts as a repeat. */
  static Recording theSameAgain(Store store) {
    Instant now = Instant.now();
    return of(store, () -> now, FEWER);
  }

  private static Recording of(Store store, InstantSource clock, int cases) {
    return new Recording(
        new Casework(kept(store, true), new Policies(new PublishedPolicies()), clock),
        new Casework(kept(store, false), new Policies(new PublishedPolicies()), clock),
        cases);
  }

  private static Store kept(Store store, boolean readings) {
    return new Store() {
      @Override
      public <T> T inTransaction(Work<T> work) {
        return store.inTransaction(tx -> work.in(standIn(Tx.class, tx, readings)));
      }
    };
  }

  private static <T> T standIn(Class<T> type, T real, boolean readings) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (method.getName().equals("readBy") && !readings) {
                return null;
              }
              try {
                Object answer = method.invoke(real, arguments);
                return answer instanceof Store.Requests requests
                    ? standIn(Store.Requests.class, requests, readings)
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
            Rate.median(recorded),
            Rate.median(plain),
            Rate.median(ratio)));
  }

  private double millis(Casework casework, AtomicInteger next) throws Exception {
    Runnable read =
        () -> {
          String reference = CaseRows.reference(next.getAndIncrement() % cases);
          if (casework.cases().view(StoreGround.who(StoreGround.SMALL), reference).isEmpty()) {
            throw new IllegalStateException(reference + " does not open");
          }
        };
    return 1e3 / Rate.perSecond(RUN, List.of(read));
  }
}
