package com.x;
public record Order(String id) {}
