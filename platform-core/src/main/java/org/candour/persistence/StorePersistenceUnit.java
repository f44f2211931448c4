package org.candour.persistence;

import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Persistence;
import java.util.Map;
import javax.sql.DataSource;

/**
 * Opens the single persistence unit, which is application-managed rather than container-managed.
 */
final class StorePersistenceUnit {
  private StorePersistenceUnit() {}

  static EntityManagerFactory open(DataSource connections) {
    return Persistence.createEntityManagerFactory(
        "candour",
        Map.of(
            "jakarta.persistence.nonJtaDataSource",
            connections,
            "eclipselink.persistencexml",
            "META-INF/candour-persistence.xml",
            "eclipselink.classloader",
            StorePersistenceUnit.class.getClassLoader()));
  }
}
