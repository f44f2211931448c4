package org.candour.config.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.error.SourceLocation;

/** A list or mapping under construction. */
abstract sealed class CollectionNodeBuilder {
  final SourceLocation location;

  private CollectionNodeBuilder(SourceLocation location) {
    this.location = location;
  }

  /** Returns the path of the next child. */
  abstract String nextPath();

  /** Returns whether starting another child would exceed the limit. */
  abstract boolean isFull(int maximum);

  abstract void add(YamlNode node);

  abstract YamlNode build();

  /** Returns the location for a child collection, which is that of its key if it has one. */
  abstract SourceLocation placeFor(SourceLocation own);

  SourceLocation withPath(SourceLocation own) {
    return new SourceLocation(nextPath(), own.line(), own.column());
  }

  SourceLocation withPath(SourceLocation own, String key) {
    String path = location.path().isEmpty() ? key : location.path() + "." + key;
    return new SourceLocation(path, own.line(), own.column());
  }

  static final class OfItems extends CollectionNodeBuilder {
    private final List<YamlNode> items = new ArrayList<>();

    OfItems(SourceLocation sourceLocation) {
      super(sourceLocation);
    }

    @Override
    String nextPath() {
      return location.path() + "[" + items.size() + "]";
    }

    @Override
    boolean isFull(int maximum) {
      return items.size() >= maximum;
    }

    @Override
    void add(YamlNode node) {
      items.add(node);
    }

    @Override
    SourceLocation placeFor(SourceLocation own) {
      return withPath(own);
    }

    @Override
    YamlNode build() {
      return new YamlNode.Items(location, items);
    }
  }

  static final class OfKeys extends CollectionNodeBuilder {
    private final Map<String, YamlNode.Entry> entries = new LinkedHashMap<>();
    private Optional<String> key = Optional.empty();
    private SourceLocation keyLocation = new SourceLocation("", 1, 1);

    /** Whether this is a flow mapping (in braces). */
    final boolean flow;

    OfKeys(SourceLocation sourceLocation, boolean flow) {
      super(sourceLocation);
      this.flow = flow;
    }

    boolean awaitsKey() {
      return key.isEmpty();
    }

    /** Sets the pending key, and returns its earlier location if it is a duplicate. */
    Optional<SourceLocation> key(String name, SourceLocation own) {
      key = Optional.of(name);
      keyLocation = withPath(own, name);
      return Optional.ofNullable(entries.get(name)).map(YamlNode.Entry::key);
    }

    @Override
    String nextPath() {
      return keyLocation.path();
    }

    @Override
    boolean isFull(int maximum) {
      return awaitsKey() && entries.size() >= maximum;
    }

    @Override
    void add(YamlNode node) {
      key.ifPresent(name -> entries.putIfAbsent(name, new YamlNode.Entry(keyLocation, node)));
      key = Optional.empty();
    }

    @Override
    SourceLocation placeFor(SourceLocation own) {
      return keyLocation;
    }

    @Override
    YamlNode build() {
      return new YamlNode.Keys(location, entries);
    }
  }
}
