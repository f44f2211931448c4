package org.candour.application.cases.files;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.ToIntFunction;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.document.worker.UnreadableFileException;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Keeps what a worker has made from stored files, which never change. Each use first asks the
 * database whether the files still exist, so no node gives a result after an erasure. A failure is
 * never kept.
 */
public record FileResults(PartnershipId partnership, Store store) {
  private static final long MAX_BYTES = 128L << 20;

  private static final Cache<Key, Result> RESULTS =
      Caffeine.newBuilder()
          .maximumWeight(MAX_BYTES)
          .weigher((Key key, Result result) -> result.bytes())
          .expireAfterAccess(Duration.ofMinutes(10))
          .scheduler(Scheduler.systemScheduler())
          .build();

  private record Key(PartnershipId partnership, List<String> files, Object inputs, Class<?> type) {}

  private record Result(Object value, int bytes) {}

  /** Reads the files. */
  public interface Work<T> {
    T run() throws IOException, UnreadableFileException;
  }

  /**
   * Returns the result that is kept, or else does the work. Call it outside a transaction.
   *
   * @param files the ids of the files that it reads
   * @param inputs whatever else the result depends on
   * @param bytes estimates the size of a result
   * @throws IOException if a file has been erased, or cannot be read just now
   */
  public <T> T get(
      List<String> files, Object inputs, Class<T> type, ToIntFunction<T> bytes, Work<T> work)
      throws IOException, UnreadableFileException {
    Key key = new Key(partnership, List.copyOf(files), inputs, type);
    if (!store.inTransactionWithRetry(tx -> files.stream().allMatch(id -> exists(tx, id)))) {
      RESULTS.invalidate(key);
      throw new IOException("File not found");
    }
    Result known = RESULTS.getIfPresent(key);
    if (known != null) {
      return type.cast(known.value());
    }
    T value = work.run();
    RESULTS.put(key, new Result(value, bytes.applyAsInt(value)));
    return value;
  }

  private boolean exists(Store.Tx tx, String id) {
    return tx.repository(FileRepository.class)
        .find(partnership, id)
        .flatMap(FileRow::key)
        .isPresent();
  }
}
