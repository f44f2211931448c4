package org.candour.persistence;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import org.candour.persistence.row.ColumnTimes;
import org.eclipse.persistence.internal.databaseaccess.DatabaseAccessor;
import org.eclipse.persistence.internal.sessions.AbstractSession;
import org.eclipse.persistence.platform.database.MySQLPlatform;
import org.jspecify.annotations.Nullable;

/** MySQL for EclipseLink, with connections that are in a transaction from the start. */
public final class Dialect extends MySQLPlatform {
  private static final long serialVersionUID = 1L;

  public Dialect() {
    supportsAutoCommit = false;
  }

  /** The first statement begins it. */
  @Override
  public void beginTransaction(DatabaseAccessor accessor) {}

  /** Far moments go as {@link ColumnTimes#sent} has them. */
  @Override
  public void setParameterValueInDatabaseCall(
      @Nullable Object value, PreparedStatement statement, int index, AbstractSession session)
      throws SQLException {
    if (value instanceof Timestamp) {
      statement.setObject(index, ColumnTimes.sent(value));
    } else {
      super.setParameterValueInDatabaseCall(value, statement, index, session);
    }
  }
}
