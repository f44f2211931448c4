package org.candour.persistence;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import org.candour.persistence.jpa.SqlTimestamps;
import org.eclipse.persistence.internal.databaseaccess.DatabaseAccessor;
import org.eclipse.persistence.internal.sessions.AbstractSession;
import org.eclipse.persistence.platform.database.MySQLPlatform;
import org.jspecify.annotations.Nullable;

/** The EclipseLink MySQL platform for connections that always have auto-commit off. */
public final class ManualCommitMySqlPlatform extends MySQLPlatform {
  private static final long serialVersionUID = 1L;

  public ManualCommitMySqlPlatform() {
    supportsAutoCommit = false;
  }

  /** Does nothing, because the first statement begins the transaction. */
  @Override
  public void beginTransaction(DatabaseAccessor accessor) {}

  /** Binds timestamps through {@link SqlTimestamps#forBinding}, which handles extreme dates. */
  @Override
  public void setParameterValueInDatabaseCall(
      @Nullable Object value, PreparedStatement statement, int index, AbstractSession session)
      throws SQLException {
    if (value instanceof Timestamp) {
      statement.setObject(index, SqlTimestamps.forBinding(value));
    } else {
      super.setParameterValueInDatabaseCall(value, statement, index, session);
    }
  }
}
