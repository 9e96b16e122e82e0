package com.example;

/** Marks the classes that Akka serializes with Jackson. */
public interface CborSerializable {}
