package org.candour.deploy.benchmark;

import com.mysql.cj.MysqlConnection;
import com.mysql.cj.Query;
import com.mysql.cj.interceptors.QueryInterceptor;
import com.mysql.cj.log.Log;
import com.mysql.cj.protocol.Resultset;
import com.mysql.cj.protocol.ServerSession;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.candour.persistence.jpa.JdbcUrl;
import org.jspecify.annotations.Nullable;

/**
 * A JDBC driver interceptor that records each data statement sent on this thread, with the rows
 * that the server read for it.
 */
public final class StatementMeter implements QueryInterceptor {
  private static final Pattern DATA_STATEMENT =
      Pattern.compile("(?is)[\\s(]*(select|with|insert|replace|update|delete)\\b.*");
  private static final ThreadLocal<List<Sent>> SENT = new ThreadLocal<>();

  private @Nullable Connection connection;
  private @Nullable String running;
  private long rowsBefore;

  /** The rows that reading the counters adds to them; negative until it is known. */
  private long overhead = -1;

  public record Sent(String sql, long rows) {}

  /** Returns a JDBC URL whose connections are metered. */
  public static String install(String url) {
    return JdbcUrl.with(url, Map.of("queryInterceptors", StatementMeter.class.getName()));
  }

  public static List<Sent> during(Runnable work) {
    List<Sent> sent = new ArrayList<>();
    SENT.set(sent);
    try {
      work.run();
    } finally {
      SENT.remove();
    }
    return sent;
  }

  @Override
  public QueryInterceptor init(MysqlConnection opened, Properties properties, Log log) {
    connection = (Connection) opened;
    return this;
  }

  @Override
  @SuppressWarnings("TypeParameterUnusedInFormals") // the driver's signature
  public <T extends Resultset> @Nullable T preProcess(Supplier<String> sql, Query query) {
    if (SENT.get() != null) {
      String text = sql.get();
      if (DATA_STATEMENT.matcher(text).matches()) {
        running = null;
        if (overhead < 0) {
          long first = rowsRead();
          overhead = rowsRead() - first;
        }
        rowsBefore = rowsRead();
        running = text;
      }
    }
    return null;
  }

  @Override
  @SuppressWarnings("TypeParameterUnusedInFormals") // the driver's signature
  public <T extends Resultset> @Nullable T postProcess(
      Supplier<String> sql, Query query, T result, ServerSession session) {
    String finished = running;
    running = null;
    if (finished != null && SENT.get() != null) {
      SENT.get().add(new Sent(finished, rowsRead() - rowsBefore - overhead));
    }
    return null;
  }

  /** Includes the index entries that a pushed-down condition rejects, which no read counts. */
  private long rowsRead() {
    try (Statement statement = Objects.requireNonNull(connection).createStatement();
        ResultSet counters = statement.executeQuery("show session status like 'Handler_%'")) {
      long rows = 0;
      while (counters.next()) {
        String name = counters.getString(1);
        if (name.startsWith("Handler_read") || name.equals("Handler_icp_attempts")) {
          rows += counters.getLong(2);
        } else if (name.equals("Handler_icp_match")) {
          rows -= counters.getLong(2);
        }
      }
      return rows;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public boolean executeTopLevelOnly() {
    return true;
  }

  @Override
  public void destroy() {}
}
